package io.quorumlock.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import org.jspecify.annotations.Nullable;

/**
 * A lease that nested or related invocations share. It counts the invocations, and the
 * last invocation to leave releases the lease. This class is meant for infrastructure
 * that takes locks around invocations, not for applications. It is thread-safe.
 */
public final class SharedLease {

	private static final CompletionStage<Void> GONE = CompletableFuture.completedStage(null);

	/**
	 * Identifies where the lease was acquired. Only invocations with the same source
	 * share it.
	 */
	private final Object source;

	private final Lease lease;

	/** Releases the lease, or is {@code null} if the lease is borrowed. */
	private final @Nullable Supplier<CompletionStage<Void>> release;

	/** How many invocations use the lease. Once it is zero, it never rises again. */
	private final AtomicInteger count = new AtomicInteger(1);

	/**
	 * The callbacks for a loss, usually just one. The list is also the monitor for the
	 * two flags below.
	 */
	private final List<LossCallback> lossCallbacks = new ArrayList<>(1);

	private boolean subscribed;

	private boolean lost;

	/**
	 * Wraps a lease for the invocation that acquired it. The last invocation to leave
	 * does not wait for the store to confirm the release.
	 */
	public SharedLease(Object source, Lease lease) {
		this(source, lease, () -> {
			CompletionStage<Void> unused = lease.release();
			return GONE;
		});
	}

	/**
	 * Wraps a lease for the invocation that acquired it, with a custom action that
	 * releases it.
	 */
	public SharedLease(Object source, Lease lease, @Nullable Supplier<CompletionStage<Void>> release) {
		this.source = source;
		this.lease = lease;
		this.release = release;
	}

	/** Wraps a lease that its holder releases, and not the invocations. */
	public static SharedLease borrowed(Object source, Lease lease) {
		// A combined lease is its own source, so that nested calls join only its parts
		return new SharedLease((lease instanceof CombinedLease) ? lease : source, lease, null);
	}

	/** Returns whether the holder may release the lease while invocations use it. */
	public boolean isBorrowed() {
		return this.release == null;
	}

	/** Returns the underlying lease. */
	public Lease lease() {
		return this.lease;
	}

	/** Returns whether an invocation can use this lease instead of acquiring its own. */
	public boolean covers(Object other, LockName lock) {
		return other == this.source && this.lease.lock().covers(lock);
	}

	/**
	 * Returns whether this lease gives a nested invocation the access that it needs. A
	 * writer's lease serves every invocation, and any other lease only its own kind.
	 */
	public boolean allows(LockAccess wanted) {
		LockAccess held = this.lease.access();
		return held == wanted || held == LockAccess.EXCLUSIVE;
	}

	/** Returns whether this lease differs from a lock only in its keys, if at all. */
	boolean hasNameOf(Object other, LockName lock) {
		return other == this.source && this.lease.lock().name().equals(lock.name())
				&& this.lease.lock().scope() == lock.scope();
	}

	/** Returns the parts of a {@link CombinedLease}, and otherwise this lease. */
	public List<SharedLease> parts() {
		return (this.lease instanceof CombinedLease combined) ? combined.parts() : List.of(this);
	}

	/**
	 * Adds an invocation, which uses the lease until it calls {@link #leave()}.
	 * @return {@code false} if all invocations have left, so that the lease is already
	 * released
	 */
	public boolean join() {
		return this.count.getAndUpdate((holds) -> (holds > 0) ? holds + 1 : 0) > 0;
	}

	/** Returns whether any invocation still uses the lease. */
	public boolean isInUse() {
		return this.count.get() > 0;
	}

	/**
	 * Removes an invocation, and releases the lease if that was the last invocation.
	 * @return a stage that completes when the invocation may return. It is usually
	 * complete already, while the release is still on its way to the store
	 */
	public CompletionStage<Void> leave() {
		if (this.count.decrementAndGet() != 0 || this.release == null) {
			return GONE;
		}
		try {
			return this.release.get();
		}
		catch (Error ex) {
			EngineLease.discard(this.lease);
			throw ex;
		}
	}

	/**
	 * Adds a use that lasts until a stage completes, such as that of a transaction.
	 * @return {@code false} if the lease is already released
	 */
	public boolean keepUntil(CompletionStage<?> end) {
		if (!join()) {
			return false;
		}
		try {
			end.thenRun(this::leaveQuietly);
			return true;
		}
		catch (Error ex) {
			leaveQuietly();
			throw ex;
		}
	}

	/** Leaves without an error, which could keep other leases from being left. */
	void leaveQuietly() {
		try {
			CompletionStage<Void> unused = leave();
		}
		catch (Error ex) {
			// The lease has been discarded
		}
	}

	/**
	 * Registers a callback like {@link Lease#onLost(Runnable)}, but one that can be
	 * removed again. A lease may outlast many invocations, and would otherwise keep the
	 * callbacks of all of them.
	 */
	public LossSubscription onLost(Runnable callback) {
		LossCallback lossCallback = new LossCallback(callback);
		boolean first;
		boolean late;
		synchronized (this.lossCallbacks) {
			this.lossCallbacks.add(lossCallback);
			first = !this.subscribed;
			this.subscribed = true;
			late = this.lost;
		}
		if (first) {
			this.lease.onLost(this::lost);
		}
		else if (late) {
			this.lease.onLost(lossCallback::tell);
		}
		return lossCallback;
	}

	private void lost() {
		List<LossCallback> due;
		synchronized (this.lossCallbacks) {
			this.lost = true;
			due = List.copyOf(this.lossCallbacks);
		}
		// Each in its own task, so that no callback delays or breaks another
		due.forEach((lossCallback) -> this.lease.onLost(lossCallback::tell));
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

	/** The work of an invocation that runs with the lease. */
	@FunctionalInterface
	public interface Work<T extends @Nullable Object, E extends Throwable> {

		/** Runs the work. */
		T run() throws E;

	}

	/** The registration of a callback for the loss of the lease. */
	@FunctionalInterface
	public interface LossSubscription {

		/**
		 * Removes the callback.
		 * @return {@code true} if the callback has not started, in which case it never
		 * will
		 */
		boolean end();

	}

	private final class LossCallback implements LossSubscription {

		private final Runnable callback;

		LossCallback(Runnable callback) {
			this.callback = callback;
		}

		void tell() {
			if (end()) {
				this.callback.run();
			}
		}

		@Override
		public boolean end() {
			synchronized (SharedLease.this.lossCallbacks) {
				return SharedLease.this.lossCallbacks.remove(this);
			}
		}

	}

}
