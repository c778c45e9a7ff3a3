package io.quorumlock.internal;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;

/**
 * Creates the exceptions for a request whose {@link LockAccess} does not fit how the lock
 * is held or used. This class is internal.
 */
public final class AccessConflictExceptions {

	private AccessConflictExceptions() {
	}

	/** Refuses a request of a caller that already holds the lock with another access. */
	public static IllegalStateException nested(LeaseRequest request, LockAccess held) {
		if (held == LockAccess.PLAIN || request.access() == LockAccess.PLAIN) {
			return mixed(request);
		}
		return new IllegalStateException("Lock '" + request.lock() + "' cannot be upgraded from SHARED to EXCLUSIVE, "
				+ "because the call would wait for itself. Request it as EXCLUSIVE from the start, or end the shared "
				+ "call first. A transaction keeps the locks of its calls until it ends. If another thread releases "
				+ "the shared lease, request the exclusive lease with acquireAsync()");
	}

	/** Refuses a request that uses a plain lock as a read-write lock, or the reverse. */
	public static IllegalStateException mixed(LeaseRequest request) {
		String other = (request.access() == LockAccess.PLAIN) ? "a read-write lock" : "a plain lock";
		return new IllegalStateException("Lock '" + request.lock().name() + "' is requested as " + request.access()
				+ ", but this application also uses it as " + other + ". A plain holder would not wait for readers. "
				+ "Give every use of this name the access SHARED or EXCLUSIVE, or use another name");
	}

}
