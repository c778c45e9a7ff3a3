package io.quorumlock.verification.jobs.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import io.quorumlock.simulation.World;

/**
 * Runs the events of a {@link World} on threads that take turns, so that an event may
 * block. Only one thread runs at any time, and the seed decides which one.
 * <p>
 * The thread that has the turn runs one event after the other. If an event blocks, its
 * thread stays with it, and an idle thread goes on with the events. When the wait is
 * over, that thread hands the turn back and is idle again. So the many events that do not
 * block cost no switch between threads.
 */
final class Turns implements AutoCloseable {

	static final long FOREVER = Long.MAX_VALUE;

	private final World world;

	private final Deque<SimulatedThread> idle = new ArrayDeque<>();

	private final List<Wait> waits = new ArrayList<>();

	private final Semaphore turnOfTest = new Semaphore(0);

	private final Thread test = Thread.currentThread();

	private volatile Throwable failure;

	private long until;

	private BooleanSupplier done;

	private SimulatedThread resumed;

	private int blocked;

	private boolean closing;

	private boolean closed;

	Turns(World world) {
		BlockingCalls.install();
		this.world = world;
	}

	/**
	 * Runs events until an instant or until a condition holds, and throws the first
	 * exception that any of them has thrown.
	 */
	void run(long until, BooleanSupplier done) {
		this.until = until;
		this.done = done;
		idleThread().giveTurn();
		try {
			this.turnOfTest.acquire();
		}
		catch (InterruptedException ex) {
			this.closed = true;
			throw new IllegalStateException("A simulated thread blocks in a way that the simulation does not know", ex);
		}
		Throwable thrown = this.failure;
		if (thrown != null && !this.closing) {
			throw (thrown instanceof AssertionError error) ? error : new AssertionError(thrown.toString(), thrown);
		}
	}

	/**
	 * Runs events until the thread has to pass the turn on.
	 * @return whether the thread is still needed
	 */
	boolean runEvents(SimulatedThread thread) {
		if (this.closed) {
			return false;
		}
		boolean more = true;
		while (more && this.resumed == null) {
			try {
				wake();
				more = (this.failure == null || this.closing) && !this.done.getAsBoolean()
						&& this.world.runNext(this.until);
			}
			catch (RuntimeException | Error ex) {
				fail(ex);
			}
		}
		SimulatedThread next = this.resumed;
		this.resumed = null;
		this.idle.push(thread);
		if (next != null) {
			next.giveTurn();
		}
		else {
			this.turnOfTest.release();
		}
		return true;
	}

	private void wake() {
		for (int i = 0; i < this.waits.size(); i++) {
			Wait wait = this.waits.get(i);
			if (wait.process().isDead() || wait.over().getAsBoolean()) {
				this.waits.remove(i--);
				wait.process().resume(() -> this.resumed = wait.thread());
			}
		}
	}

	/**
	 * Blocks the calling task until a condition holds, the time is over, or the task is
	 * interrupted. An interrupt is left in the thread's flag.
	 * @throws SimulatedProcess.Killed if the process of the task dies
	 */
	void await(BooleanSupplier condition, long timeoutNanos, boolean interruptible) {
		SimulatedThread thread = (SimulatedThread) Thread.currentThread();
		if (condition.getAsBoolean() || timeoutNanos == 0 || (interruptible && thread.isInterrupted())) {
			return;
		}
		SimulatedThread.Activity activity = thread.activity;
		if (activity == null || !activity.mayBlock) {
			throw fail(new AssertionError("A task blocks on a thread that must never block"));
		}
		activity.process.requireAlive();
		AtomicBoolean late = new AtomicBoolean();
		World.Event timer = (timeoutNanos != FOREVER) ? this.world.schedule(timeoutNanos, () -> late.set(true)) : null;
		this.waits.add(new Wait(thread, activity.process,
				() -> late.get() || (interruptible && activity.interrupted) || condition.getAsBoolean()));
		this.blocked++;
		idleThread().giveTurn();
		thread.awaitTurn();
		this.blocked--;
		if (timer != null) {
			timer.cancel();
		}
		activity.process.requireAlive();
		if (activity.interrupted) {
			activity.interrupted = false;
			thread.interrupt();
		}
	}

	private SimulatedThread idleThread() {
		if (!this.idle.isEmpty()) {
			return this.idle.pop();
		}
		SimulatedThread thread = new SimulatedThread(this);
		thread.start();
		return thread;
	}

	/**
	 * Refuses a real thread, such as a timer of the JDK, whose timing no seed decides.
	 */
	void requireTurn() {
		Thread caller = Thread.currentThread();
		if (caller != this.test && !(caller instanceof SimulatedThread)) {
			throw fail(new AssertionError("Thread '" + caller.getName() + "' is not under the simulation's control"));
		}
	}

	/** Ends the simulation, even if the code that gets the exception swallows it. */
	<T extends Throwable> T fail(T problem) {
		if (this.failure == null) {
			this.failure = problem;
		}
		return problem;
	}

	/** Ends all threads. The processes must have been killed. */
	@Override
	public void close() {
		if (!this.closed) {
			this.closing = true;
			run(this.world.now(), () -> this.blocked == 0);
			this.closed = true;
			this.idle.forEach(SimulatedThread::giveTurn);
		}
	}

	private record Wait(SimulatedThread thread, SimulatedProcess process, BooleanSupplier over) {

	}

}
