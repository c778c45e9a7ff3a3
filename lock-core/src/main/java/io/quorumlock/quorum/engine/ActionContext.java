package io.quorumlock.quorum.engine;

import java.util.List;

import io.quorumlock.internal.SharedLease;
import io.quorumlock.quorum.QuorumLockManager;
import org.jspecify.annotations.Nullable;

/**
 * What a framework knows about the caller of {@link QuorumLockManager#execute}, such as
 * its transaction. Both methods run on the caller's thread. This interface is internal.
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
	 * Prepares for an action, whose lease is already the current one.
	 * @param acquired whether the call has taken a lock or a key that the caller did not
	 * hold
	 * @return a task to run after the action, or {@code null}
	 */
	default @Nullable Runnable beforeAction(boolean acquired) {
		return null;
	}

}
