package io.quorumlock.test;

import java.util.Comparator;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import io.quorumlock.time.Waits;

/**
 * Virtual time for the lock engine: its clocks stand still until they are advanced. The
 * engine has no thread here. Instead, the calling thread runs the engine's tasks, one
 * caller at a time, so that they are finished when the call returns.
 */
final class VirtualTime implements Ticker, Timers {

	/**
	 * Lets one thread at a time run tasks. It is fair, because a thread that locks in a
	 * loop could otherwise block the others forever.
	 */
	private final ReentrantLock lock = new ReentrantLock(true);

	private final Condition worked = this.lock.newCondition();

	private final TreeSet<Task> tasks = new TreeSet<>(
			Comparator.comparingLong(Task::at).thenComparingLong(Task::number));

	/**
	 * The start of the virtual wall clock. It is the real time, because tokens derive
	 * from it and must exceed the tokens that a database may already contain.
	 */
	private final long startMicros = Ticker.system().wallMicros();

	private volatile long now;

	private long number;

	private boolean working;

	private BooleanSupplier mustGoOn = () -> false;

	@Override
	public long nanos() {
		return this.now;
	}

	@Override
	public long wallMicros() {
		return this.startMicros + TimeUnit.NANOSECONDS.toMicros(this.now);
	}

	@Override
	public void execute(Runnable task) {
		exclusively(() -> {
			add(0, task);
			if (!this.working) {
				workUntil(this.now);
			}
		});
	}

	@Override
	public Timer schedule(long delayNanos, Runnable task) {
		this.lock.lock();
		try {
			Task added = add(Math.max(0, delayNanos), task);
			return () -> exclusively(() -> this.tasks.remove(added));
		}
		finally {
			this.lock.unlock();
		}
	}

	@Override
	public boolean inThread() {
		return this.lock.isHeldByCurrentThread() && this.working;
	}

	/** Lets the clocks advance by themselves for as long as a condition holds. */
	void advanceWhile(BooleanSupplier condition) {
		exclusively(() -> this.mustGoOn = condition);
	}

	/** Advances the clocks, and runs each task when it is due. */
	void advance(long nanos) {
		exclusively(() -> workUntil(Math.addExact(this.now, nanos)));
	}

	/**
	 * Advances the clocks to the next task and runs it. Returns {@code false} if there is
	 * no task.
	 */
	boolean step() {
		this.lock.lock();
		try {
			if (this.tasks.isEmpty()) {
				return false;
			}
			workUntil(this.tasks.first().at());
			return true;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Keeps all other threads from running the engine's tasks until {@link #unlock()} is
	 * called.
	 */
	void lock() {
		this.lock.lock();
	}

	void unlock() {
		this.lock.unlock();
	}

	/**
	 * Waits in real time for as long as a condition holds, and checks it again whenever
	 * another thread has run tasks. The caller must have called {@link #lock()}, and that
	 * lock is released during the wait.
	 * @return the nanoseconds that are left of the given time
	 */
	long awaitWhile(BooleanSupplier condition, long timeoutNanos) throws InterruptedException {
		long left = timeoutNanos;
		while (left > 0 && condition.getAsBoolean()) {
			long nanos = left;
			left = Waits.call(() -> this.worked.awaitNanos(nanos));
		}
		return left;
	}

	private void exclusively(Runnable action) {
		lock();
		try {
			action.run();
		}
		finally {
			unlock();
		}
	}

	private Task add(long delayNanos, Runnable task) {
		Task added = new Task(this.now + delayNanos, this.number++, task);
		this.tasks.add(added);
		return added;
	}

	private void workUntil(long until) {
		this.working = true;
		try {
			while (!this.tasks.isEmpty()
					&& (this.tasks.first().at() <= Math.max(until, this.now) || this.mustGoOn.getAsBoolean())) {
				Task next = this.tasks.pollFirst();
				this.now = Math.max(this.now, next.at());
				next.action().run();
			}
			this.now = Math.max(this.now, until);
		}
		finally {
			this.working = false;
			this.worked.signalAll();
		}
	}

	private record Task(long at, long number, Runnable action) {

	}

}
