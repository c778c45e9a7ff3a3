package io.quorumlock.spring.leader;

import java.lang.reflect.Method;

import io.quorumlock.Lease;
import org.jspecify.annotations.Nullable;

/**
 * Connects the call of a message listener to the containers that run on the leader. A
 * call turns to the gate when the role has refused it a work lease.
 */
public interface ListenerGate {

	/** The gate of an application without such containers. */
	ListenerGate NONE = new ListenerGate() {

		@Override
		public boolean delivers(Method method) {
			return false;
		}

		@Override
		public @Nullable Lease admit(String role) {
			return null;
		}

	};

	/** Returns whether a container that follows the leader calls this method. */
	boolean delivers(Method method);

	/**
	 * Returns whether such a container leaves it to this method to acknowledge or reject
	 * its messages.
	 */
	default boolean acknowledgesManually(Method method) {
		return false;
	}

	/**
	 * Decides about a message for which the role has refused a work lease. There are two
	 * cases:
	 * <ul>
	 * <li>A container of the role still has its own work lease, as it does while it stops
	 * for a planned hand-over. The message is admitted with a share of that lease.
	 * <li>No container has a work lease, and the message must be refused. If the role was
	 * lost, this method first waits for the containers to stop, so that the message does
	 * not come back at once and use up its delivery attempts. The wait is limited, so a
	 * container may still be running when this method returns. An event loop does not
	 * wait at all.
	 * </ul>
	 * @return a work lease that the caller must release, or {@code null} if the message
	 * must be refused
	 */
	@Nullable Lease admit(String role);

}
