package io.quorumlock;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * A lease that several invocations use; the last one to end releases it. For code that
 * takes locks around invocations. Thread-safe.
 */
public final class SharedLease {

	private static final CompletionStage<Void> GONE = CompletableFuture.completedStage(null);

	private final Object source;

	private final Lease lease;

	private final Supplier<CompletionStage<Void>> release;

	private final AtomicInteger count = new AtomicInteger(1);

	/** Most leases have only one. */
	private final List<Watch> watches = new ArrayList<>(1);

	private boolean watching;

	private boolean lost;

	/** A lease that one invocation uses, for which it was acquired. */
	public SharedLease(Object source, Lease lease) {
		this(source, lease, () -> {
			CompletionStage<Void> unused = lease.release();
			return GONE;
		});
	}

	/** The same, with another end. */
	public SharedLease(Object source, Lease lease, Supplier<CompletionStage<Void>> release) {
		this.source = source;
		this.lease = lease;
		this.release = release;
	}

	/** The lease. */
	public Lease lease() {
		return this.lease;
	}

	/** Whether an invocation can use this lease instead of acquiring its own. */
	public boolean covers(Object other, LockName lock) {
		return other == this.source && this.lease.lock().covers(lock);
	}

	/**
	 * One more invocation uses the lease, until it {@linkplain #leave() leaves}.
	 * @return {@code false} if all have left, so the lease has been released already
	 */
	public boolean join() {
		return this.count.getAndUpdate((holds) -> (holds > 0) ? holds + 1 : 0) > 0;
	}

	/** Whether any invocation still uses the lease. */
	public boolean isInUse() {
		return this.count.get() > 0;
	}

	/**
	 * One invocation no longer uses the lease. The last one releases it.
	 * @return completes when that invocation may go on: usually at once, as the release
	 * is on its way to the nodes
	 */
	public CompletionStage<Void> leave() {
		return (this.count.decrementAndGet() == 0) ? this.release.get() : GONE;
	}

	/**
	 * Calls back as {@link Lease#onLost(Runnable)} does, but only until the watch ends:
	 * the lease may outlast many invocations, and would keep all their callbacks.
	 */
	public LossWatch onLost(Runnable callback) {
		Watch watch = new Watch(callback);
		boolean first;
		boolean late;
		synchronized (this.watches) {
			this.watches.add(watch);
			first = !this.watching;
			this.watching = true;
			late = this.lost;
		}
		if (first) {
			this.lease.onLost(this::lost);
		}
		else if (late) {
			this.lease.onLost(watch::tell);
		}
		return watch;
	}

	private void lost() {
		List<Watch> due;
		synchronized (this.watches) {
			this.lost = true;
			due = List.copyOf(this.watches);
		}
		// Each in its own task, so that no callback delays or breaks another
		due.forEach((watch) -> this.lease.onLost(watch::tell));
	}

	/**
	 * Runs the work of an invocation on this thread, where {@link Lease#current()} finds
	 * the lease.
	 */
	public <T extends @Nullable Object, E extends Throwable> T run(Work<T, E> work) throws E {
		LeaseScope scope = LeaseScope.open(this);
		try (scope) {
			return work.run();
		}
	}

	/** What is done under a lease. */
	@FunctionalInterface
	public interface Work<T extends @Nullable Object, E extends Throwable> {

		/** Does it. */
		T run() throws E;

	}

	/** A callback that waits for the loss of the lease. */
	@FunctionalInterface
	public interface LossWatch {

		/**
		 * Ends the watch.
		 * @return {@code true} if the callback has not begun, and never will
		 */
		boolean end();

	}

	private final class Watch implements LossWatch {

		private final Runnable callback;

		Watch(Runnable callback) {
			this.callback = callback;
		}

		void tell() {
			if (end()) {
				this.callback.run();
			}
		}

		@Override
		public boolean end() {
			synchronized (SharedLease.this.watches) {
				return SharedLease.this.watches.remove(this);
			}
		}

	}

}
