package io.quorumlock.spring.method.call;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.internal.SharedLease;
import org.jspecify.annotations.Nullable;

/**
 * The caller's transaction, if there is one, as a locked call sees it. The interface
 * keeps this package independent of {@code spring-tx}. Its methods must be called on the
 * caller's thread.
 */
public interface AmbientTransaction {

	AmbientTransaction NONE = new AmbientTransaction() {

		@Override
		public void check(LockName lock) {
		}

		@Override
		public List<SharedLease> kept() {
			return List.of();
		}

		@Override
		public void enter(SharedLease kept) {
		}

		@Override
		public @Nullable CompletionStage<Void> keep(SharedLease shared) {
			return null;
		}

	};

	/**
	 * Checks that a lock may be acquired here.
	 * @throws IllegalStateException if a transaction is active and the setting
	 * {@code transaction} of the lock is {@code refuse}
	 */
	void check(LockName lock);

	/**
	 * Returns the leases that the transactions of this thread keep from earlier calls,
	 * the oldest first.
	 */
	List<SharedLease> kept();

	/**
	 * Fences the running transaction with a kept lease that a call has joined. The
	 * transaction that keeps the lease may be a suspended one.
	 */
	void enter(SharedLease kept);

	/**
	 * Asks the transaction to keep a lease until it is complete. The transaction then
	 * fails to commit if the lease has been lost.
	 * @return a stage that completes with the transaction, or {@code null} if no
	 * transaction keeps the lease
	 */
	@Nullable CompletionStage<Void> keep(SharedLease shared);

	/**
	 * Reports that a reactive or suspending method has acquired a lease. Unlike the other
	 * methods, this method may be called on any thread.
	 * @param context looks up an entry of the subscriber's Reactor context, which is
	 * where a reactive transaction is bound
	 */
	default void acquiredReactively(MethodCall call, Lease lease, Function<Class<?>, @Nullable Object> context) {
	}

	/**
	 * Deals with the data that the caller has read before it held the lock. This method
	 * is called just before the work, whose lease is already the current one.
	 * @param acquired whether the call has taken a lock or a key that the caller did not
	 * hold yet
	 * @return a scope to close when the work has returned, or {@code null}
	 */
	default @Nullable Scope beforeWork(LockedWork work, SharedLease shared, boolean acquired) {
		return null;
	}

	/** State that is bound to the caller's thread while the method runs. */
	interface Scope extends AutoCloseable {

		@Override
		void close();

	}

	/**
	 * Runs a call whose work ends when its method returns, and tracks what becomes of its
	 * transactions.
	 */
	default @Nullable Object watch(LockedWork work, LockedCall call) throws Throwable {
		return call.run();
	}

	/** A whole call, from acquiring the lock to releasing it. */
	@FunctionalInterface
	interface LockedCall {

		@Nullable Object run() throws Throwable;

	}

}
