package io.quorumlock.election.term;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.quorumlock.Lease;
import org.jspecify.annotations.Nullable;

/**
 * Admits the work of a leader during one term. While the gate is open, {@link #enter()}
 * hands out a {@code WorkLease} for each piece of work. After it is closed, the term
 * waits until those work leases are returned. This class is thread-safe, and takes no
 * lock to admit work.
 */
public class LeaderGate {

	private final Lease lease;

	private final Consumer<Runnable> callbacks;

	private final Runnable onIdle;

	private final Set<WorkLease> workLeases = ConcurrentHashMap.newKeySet();

	/** The number of work leases that have not been returned. */
	private final AtomicInteger inFlight = new AtomicInteger();

	/**
	 * Whether the gate has been opened and not closed since, even if the lease is lost.
	 */
	volatile boolean open;

	private volatile boolean cancelled;

	/**
	 * Creates a closed gate.
	 * @param onIdle runs when the last work lease is returned while the gate is closed,
	 * on the thread that returns it
	 */
	public LeaderGate(Lease lease, Consumer<Runnable> callbacks, Runnable onIdle) {
		this.lease = lease;
		this.callbacks = callbacks;
		this.onIdle = onIdle;
	}

	public Lease lease() {
		return this.lease;
	}

	/** Returns the number of the term. */
	public long number() {
		return this.lease.fencingToken().value();
	}

	public boolean isOpen() {
		return this.open && this.lease.isHeld();
	}

	void open() {
		this.open = true;
	}

	void close() {
		this.open = false;
	}

	/**
	 * Returns a work lease for one piece of work, or {@code null} if the gate is closed.
	 */
	public @Nullable Lease enter() {
		return enter(false);
	}

	/**
	 * Does the same for work of either kind.
	 * @param continuous whether the work goes on until the leader steps down, and then
	 * ends by itself, as a message listener does. There is no point in waiting for the
	 * end of such work before stepping down
	 */
	public @Nullable Lease enter(boolean continuous) {
		if (!isOpen()) {
			return null;
		}
		WorkLease work = admit(continuous);
		// If another thread is closing the gate, either it sees this work lease, or this
		// thread sees the closed gate. This does not depend on clocks
		if (!this.open) {
			returned(work);
			return null;
		}
		return work;
	}

	private WorkLease admit(boolean continuous) {
		int number = this.inFlight.incrementAndGet();
		try {
			WorkLease work = new WorkLease(this, number, continuous);
			this.workLeases.add(work);
			return work;
		}
		catch (Error ex) {
			countEnd();
			throw ex;
		}
	}

	void returned(WorkLease work) {
		if (this.workLeases.remove(work)) {
			countEnd();
		}
	}

	private void countEnd() {
		if (this.inFlight.decrementAndGet() == 0 && !this.open) {
			this.onIdle.run();
		}
	}

	public int inFlight() {
		return this.inFlight.get();
	}

	/**
	 * Returns whether any work is in progress that is not {@linkplain #enter(boolean)
	 * continuous}. Stepping down would cancel such work if it outlasts the drain timeout.
	 */
	public boolean isBusy() {
		return !this.workLeases.stream().allMatch(WorkLease::isContinuous);
	}

	/** Closes the gate, and cancels all work in progress. */
	void cancelWork() {
		this.open = false;
		this.cancelled = true;
		this.workLeases.forEach(WorkLease::cancel);
	}

	/**
	 * Returns whether the work is cancelled. All work leases end at that moment, before
	 * any of their callbacks runs.
	 */
	boolean isCancelled() {
		return this.cancelled;
	}

	void callBack(Runnable callback) {
		try {
			this.callbacks.accept(callback);
		}
		catch (RejectedExecutionException ex) {
			// The application has ended, and closing a work lease must not throw
		}
	}

	/**
	 * Creates gates. A test can supply a deliberately broken gate, to prove that the test
	 * detects the fault.
	 */
	@FunctionalInterface
	public interface Factory {

		/** Creates a closed gate. */
		LeaderGate create(Lease lease, Consumer<Runnable> callbacks, Runnable onIdle);

	}

}
