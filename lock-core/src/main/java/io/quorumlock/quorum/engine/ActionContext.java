package io.quorumlock.quorum.engine;

import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.quorum.QuorumLockManager;
import org.jspecify.annotations.Nullable;

/**
 * What a framework knows about the code that takes a lock without an annotation, such as
 * its transaction. All methods run on the caller's thread. This interface is internal.
 */
public interface ActionContext {

	/** There is no framework. */
	ActionContext NONE = new ActionContext() {
	};

	/** Returns the leases that the caller holds beyond the calls that took them. */
	default List<SharedLease> kept() {
		return List.of();
	}

	/**
	 * Prepares for an action of {@link QuorumLockManager#execute}, whose lease is already
	 * the current one.
	 * @param acquired whether the call has taken a lock or a key that the caller did not
	 * hold
	 * @return a task to run after the action, or {@code null}
	 */
	default @Nullable Runnable beforeAction(boolean acquired) {
		return null;
	}

	/**
	 * Begins to track what becomes of the transactions of a whole call of
	 * {@code execute}.
	 * @return receives the failure of the call, or {@code null} after a success. It is
	 * {@code null} itself if there is nothing to track
	 */
	default @Nullable Consumer<@Nullable Throwable> beforeCall() {
		return null;
	}

	/**
	 * Watches a lease that the application has to release itself, and whose transactions
	 * are therefore not protected.
	 * @return the lease that the application gets
	 */
	default Lease watch(Lease lease) {
		return lease;
	}

	/** Notes that the application has read the token of a lock without its lease. */
	default void tokenRead(LockName lock) {
	}

}
