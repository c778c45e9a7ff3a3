package io.quorumlock.verification.jobs.simulation;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;

/** A real thread that runs only while it has the {@linkplain Turns turn}. */
final class SimulatedThread extends Thread implements ObjLongConsumer<Object> {

	/** Replaces the timeout of a wait that not even an interrupt ends. */
	static final long UNINTERRUPTIBLY = -1;

	private final Turns turns;

	private final Semaphore turn = new Semaphore(0);

	/** What the thread is doing, or {@code null} between two events. */
	Activity activity;

	SimulatedThread(Turns turns) {
		super("simulated");
		this.turns = turns;
		setDaemon(true);
	}

	/** Returns what the caller is doing, or {@code null} outside of any process. */
	static Activity currentActivity() {
		return (currentThread() instanceof SimulatedThread thread) ? thread.activity : null;
	}

	@Override
	public void run() {
		do {
			awaitTurn();
		}
		while (this.turns.runEvents(this));
	}

	void giveTurn() {
		this.turn.release();
	}

	void awaitTurn() {
		this.turn.acquireUninterruptibly();
	}

	/** Waits for a future or a latch on behalf of {@link BlockingCalls}. */
	@Override
	public void accept(Object awaited, long timeoutNanos) {
		BooleanSupplier over = (awaited instanceof CountDownLatch latch) ? () -> latch.getCount() == 0
				: ((Future<?>) awaited)::isDone;
		boolean interruptible = timeoutNanos != UNINTERRUPTIBLY;
		this.turns.await(over, interruptible ? timeoutNanos : Turns.FOREVER, interruptible);
	}

	@Override
	public void interrupt() {
		if (currentThread() == this) {
			super.interrupt();
		}
		else if (this.activity != null) {
			this.activity.interrupted = true;
		}
	}

	/** One task of a process, and the name of the thread that would run it in reality. */
	static final class Activity {

		final SimulatedProcess process;

		final String thread;

		final boolean mayBlock;

		/** Whether an interrupt waits to be delivered when the task gets its turn. */
		boolean interrupted;

		Activity(SimulatedProcess process, String thread, boolean mayBlock) {
			this.process = process;
			this.thread = thread;
			this.mayBlock = mayBlock;
		}

	}

}
