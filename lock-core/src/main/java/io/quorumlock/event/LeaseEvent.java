package io.quorumlock.event;

import java.time.Duration;

import io.quorumlock.FencingToken;
import io.quorumlock.LockName;
import io.quorumlock.LossCause;

/**
 * An event about a lock that a caller on this instance uses. Each {@link Requested} event
 * is followed by either {@link Acquired} or {@link Refused}. Each {@link Acquired} event
 * is followed by either {@link Released} or {@link Lost}.
 * <p>
 * Leader election does not publish these events. It has its own events in the package
 * {@code io.quorumlock.election}.
 */
public sealed interface LeaseEvent extends LockEvent {

	/**
	 * Returns the lock that the event is about.
	 * @return the lock name, with its keys
	 */
	LockName lock();

	/**
	 * A caller has requested a lock.
	 *
	 * @param lock the requested lock
	 */
	record Requested(LockName lock) implements LeaseEvent {

	}

	/**
	 * A caller has acquired a lock.
	 *
	 * @param lock the acquired lock
	 * @param token the fencing token of the lease
	 * @param waited the time between the request and the grant
	 * @param source where the lease came from
	 */
	record Acquired(LockName lock, FencingToken token, Duration waited, Source source) implements LeaseEvent {

	}

	/**
	 * A caller did not get a lock.
	 *
	 * @param lock the requested lock
	 * @param waited the time between the request and the refusal
	 * @param reason why the caller did not get the lock
	 */
	record Refused(LockName lock, Duration waited, Reason reason) implements LeaseEvent {

	}

	/**
	 * A holder has released a lock.
	 *
	 * @param lock the released lock
	 * @param token the fencing token of the lease
	 * @param held how long the lock was held
	 */
	record Released(LockName lock, FencingToken token, Duration held) implements LeaseEvent {

	}

	/**
	 * A holder has lost its lease before releasing it. Another instance may hold the lock
	 * now.
	 *
	 * @param lock the lost lock
	 * @param token the fencing token of the lease
	 * @param held how long the lock was held
	 * @param cause why the lease was lost
	 * @param detail further information, or an empty string
	 */
	record Lost(LockName lock, FencingToken token, Duration held, LossCause cause,
			String detail) implements LeaseEvent {

		/**
		 * Creates an event without details.
		 * @param lock the lost lock
		 * @param token the fencing token of the lease
		 * @param held how long the lock was held
		 * @param cause why the lease was lost
		 */
		public Lost(LockName lock, FencingToken token, Duration held, LossCause cause) {
			this(lock, token, held, cause, "");
		}

	}

	/**
	 * This instance has released a lock for which another instance was waiting. This
	 * event is published in addition to {@link Released}.
	 *
	 * @param lock the released lock
	 */
	record HandedOver(LockName lock) implements LeaseEvent {

	}

	/**
	 * This instance has repeated a request, because the fencing token that it proposed
	 * was too low for the store. This is normal, and only costs one more round trip.
	 *
	 * @param lock the requested lock
	 */
	record TokenRetried(LockName lock) implements LeaseEvent {

	}

	/**
	 * Where a lease comes from.
	 */
	enum Source {

		/** The store has granted the lease. */
		NODES,

		/**
		 * The previous holder on this instance has passed the lease on, or a reader has
		 * joined the readers of this instance.
		 */
		HANDED_ON

	}

	/**
	 * Why a caller did not get a lock.
	 */
	enum Reason {

		/** Another caller still held the lock when the wait time ended. */
		CONTENDED,

		/** The store was unavailable. */
		UNAVAILABLE,

		/** The caller cancelled the request, or was interrupted. */
		ABANDONED,

		/** The lock manager was closed. */
		CLOSED

	}

}
