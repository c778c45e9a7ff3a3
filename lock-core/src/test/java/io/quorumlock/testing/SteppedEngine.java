package io.quorumlock.testing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

import io.quorumlock.LeaseRequest;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.event.LockEvent;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.quorum.engine.EngineAssembly;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedNode;
import io.quorumlock.simulation.SimulatedProcess;
import io.quorumlock.simulation.World;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A real engine on one node in memory, for a {@link Race}. Its clocks stand still, and
 * its tasks, answers and callbacks wait until the test runs them.
 */
public final class SteppedEngine {

	/** The request for the lock that the tests compete for. */
	public static final LeaseRequest ORDERS = LeaseRequest.of("orders");

	private final World world = new World(1);

	private final SimulatedClock clock = new SimulatedClock(this.world, 1, 0);

	private final SimulatedNode node = new SimulatedNode(this.clock);

	private final SteppedTimers timers = new SteppedTimers();

	private final Queue<Runnable> answers = new ConcurrentLinkedQueue<>();

	private final Queue<Runnable> callbacks = new ConcurrentLinkedQueue<>();

	private final Queue<LockEvent> events = new ConcurrentLinkedQueue<>();

	private final LockEngine engine;

	public SteppedEngine() {
		this.node.letVote();
		this.engine = new EngineAssembly(List.of(new Connection()), QuorumSettings.defaults("test", "one", 1),
				this.clock, this.timers, new SimulatedProcess("one", this.world, this.clock), this.callbacks::add)
			.engine();
		this.engine.monitor().listen(this.events::add);
	}

	public LockEngine engine() {
		return this.engine;
	}

	public SteppedTimers timers() {
		return this.timers;
	}

	/** Acquires a lock that must be free. */
	public CallerLease hold(LeaseRequest request) {
		Caller caller = ask(request, Duration.ZERO);
		settle();
		return caller.lease();
	}

	/** Begins to wait for {@link #ORDERS}. */
	public Caller ask() {
		return ask(ORDERS, Duration.ofHours(1));
	}

	public Caller ask(LeaseRequest request, Duration wait) {
		Queue<AcquireResult> results = new ConcurrentLinkedQueue<>();
		return new Caller(results, this.engine.acquire(request, wait, results::add));
	}

	/** Moves the clocks without firing any timer, as a pause of the process does. */
	public void pause(Duration time) {
		this.world.runFor(time.toNanos());
	}

	/** Delivers the node's answers as the engine thread. */
	public void deliverAnswers() {
		for (Runnable answer = this.answers.poll(); answer != null; answer = this.answers.poll()) {
			this.timers.asEngine(answer);
		}
	}

	public void runCallbacks() {
		for (Runnable callback = this.callbacks.poll(); callback != null; callback = this.callbacks.poll()) {
			callback.run();
		}
	}

	/** Runs tasks, answers and callbacks until none is left. */
	public void settle() {
		do {
			deliverAnswers();
			runCallbacks();
			this.timers.runTasks();
		}
		while (!this.answers.isEmpty() || !this.callbacks.isEmpty());
	}

	/** Settles, and checks that the events and the holder agree on how a lease ended. */
	public void assertEndedOnce(WatchedLease watched) {
		settle();
		watched.assertOneEnd();
		List<String> ends = new ArrayList<>();
		for (LockEvent event : this.events) {
			if (event instanceof LeaseEvent.Lost lost && lost.token().equals(watched.lease().fencingToken())) {
				ends.add("lost");
			}
			if (event instanceof LeaseEvent.Released released
					&& released.token().equals(watched.lease().fencingToken())) {
				ends.add("released");
			}
		}
		assertThat(ends).as("events").containsExactly(watched.wasLost() ? "lost" : "released");
	}

	/**
	 * Settles, and checks that each wait has ended once, and that neither the engine nor
	 * the node keeps a lock.
	 */
	public void assertNothingIsLeft() {
		settle();
		assertThat(count(LeaseEvent.Acquired.class) + count(LeaseEvent.Refused.class)).as("outcomes")
			.isEqualTo(count(LeaseEvent.Requested.class));
		assertThat(EngineAccess.queued(this.engine)).as("queues").isZero();
		assertThat(this.node.assigned()).as("locks on the node").isEmpty();
	}

	private long count(Class<? extends LockEvent> type) {
		return this.events.stream().filter(type::isInstance).count();
	}

	/** A caller, with all that it has been told and the task that ends its wait. */
	public record Caller(Queue<AcquireResult> results, Runnable giveUp) {

		public CallerLease lease() {
			assertThat(this.results).singleElement().isInstanceOf(AcquireResult.Acquired.class);
			return ((AcquireResult.Acquired) this.results.element()).lease();
		}

		public void releaseIfAcquired() {
			assertThat(this.results).hasSizeLessThan(2);
			if (this.results.peek() instanceof AcquireResult.Acquired) {
				lease().releaseUnconfirmed();
			}
		}

	}

	private final class Connection implements LeaseNode {

		@Override
		public String name() {
			return "node";
		}

		@Override
		public void submit(List<Operation> operations, Consumer<BatchResult> result) {
			BatchResult answer = new BatchResult.Answered(SteppedEngine.this.node.run(operations, 1));
			SteppedEngine.this.answers.add(() -> result.accept(answer));
		}

		@Override
		public void subscribe(String channel, Consumer<String> messages) {
			SteppedEngine.this.node.subscribe(channel::equals,
					(to, text) -> SteppedEngine.this.answers.add(() -> messages.accept(text)));
		}

	}

}
