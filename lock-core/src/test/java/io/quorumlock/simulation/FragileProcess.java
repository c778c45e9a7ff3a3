package io.quorumlock.simulation;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.quorumlock.LockException;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.testkit.memory.Allocations;
import io.quorumlock.time.EngineBreakdown;
import io.quorumlock.time.Timers;
import org.junit.jupiter.api.function.Executable;

/**
 * A process in virtual time whose allocations can fail. Its engine thread handles an
 * error as the real ones do.
 */
final class FragileProcess implements Timers {

	private static final long DELAY_NANOS = 1_000_000;

	private final EngineBreakdown breakdown = new EngineBreakdown(() -> later(() -> {
	}));

	private final World world;

	private Activity activity = Activity.NONE;

	private long allocations;

	private long failing = -1;

	private boolean staysFull;

	private boolean isFull;

	private String place = "nowhere";

	FragileProcess(World world) {
		this.world = world;
	}

	/**
	 * Lets one of the next allocations of this process fail.
	 * @param staysFull whether the rest of that task or call gets no memory either
	 */
	void failAt(long allocation, boolean staysFull) {
		this.allocations = 0;
		this.failing = allocation;
		this.staysFull = staysFull;
		Allocations.failIf(this::fails);
	}

	private boolean fails() {
		if (this.activity == Activity.NONE) {
			return false;
		}
		if (this.allocations++ != this.failing) {
			return this.isFull;
		}
		this.place = StackWalker.getInstance()
			.walk((frames) -> frames.skip(2)
				.limit(4)
				.map((frame) -> frame.getFileName() + ":" + frame.getLineNumber())
				.collect(Collectors.joining(" < ")));
		this.isFull = this.staysFull;
		return true;
	}

	long allocations() {
		return this.allocations;
	}

	/** Returns the innermost calls at the allocation that has failed. */
	String place() {
		return this.place;
	}

	/** Runs code as a thread of the application, which survives its failures. */
	void call(Executable code) {
		as(Activity.APPLICATION, () -> {
			try {
				code.execute();
			}
			catch (OutOfMemoryError | LockException ex) {
				// The request fails, and the application goes on
			}
			catch (Throwable ex) {
				throw new AssertionError(ex);
			}
		});
	}

	/** Runs code that is not part of this process, as while a caller waits. */
	void outside(Runnable code) {
		as(Activity.NONE, code);
	}

	private void as(Activity next, Runnable code) {
		Activity former = this.activity;
		this.activity = next;
		try {
			code.run();
		}
		finally {
			this.activity = former;
			this.isFull = false;
		}
	}

	void callBack(Runnable callback) {
		this.world.schedule(0, () -> call(callback::run));
	}

	private void runTask(Runnable task) {
		try {
			as(Activity.ENGINE, task);
		}
		catch (OutOfMemoryError ex) {
			this.breakdown.report(ex);
		}
		as(Activity.ENGINE, this.breakdown::runSteps);
	}

	@Override
	public void execute(Runnable task) {
		schedule(0, task);
	}

	@Override
	public Timer schedule(long delayNanos, Runnable task) {
		Allocations.next();
		return this.world.schedule(delayNanos, () -> runTask(task))::cancel;
	}

	@Override
	public boolean inThread() {
		return this.activity == Activity.ENGINE;
	}

	@Override
	public EngineBreakdown breakdown() {
		return this.breakdown;
	}

	/** Returns a connection of this process to a node. */
	LeaseNode connect(String name, SimulatedNode node) {
		return new LeaseNode() {

			@Override
			public String name() {
				return name;
			}

			@Override
			public void submit(List<Operation> operations, Consumer<BatchResult> result) {
				List<Operation> sent = List.copyOf(operations);
				FragileProcess.this.world.schedule(DELAY_NANOS, () -> {
					BatchResult answer = new BatchResult.Answered(node.run(sent, 1));
					schedule(DELAY_NANOS, () -> result.accept(answer));
				});
			}

			@Override
			public void subscribe(String channel, Consumer<String> messages) {
				FragileProcess.this.world.schedule(0, () -> node.subscribe(channel::equals,
						(to, text) -> schedule(DELAY_NANOS, () -> messages.accept(text))));
			}

		};
	}

	private enum Activity {

		NONE, APPLICATION, ENGINE

	}

}
