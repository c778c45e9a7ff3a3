package io.quorumlock.quorum.readwrite;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.internal.AccessConflictExceptions;

/**
 * Remembers which lock names are read-write locks, and refuses a request of the other
 * kind. A plain holder does not wait for readers, so a name must be used in one way only.
 * This class is thread-safe.
 */
public final class LockKindRegistry {

	/** How many names are learned from requests. Names are fixed in the code, and few. */
	private static final int MAX_NAMES = 10_000;

	/** Whether each known name is a read-write lock. */
	private final Map<String, Boolean> readWrite = new ConcurrentHashMap<>();

	/**
	 * Fixes the kind of a name before its first request, as an annotation does. The first
	 * declaration of a name stays valid.
	 */
	public void declare(String name, LockAccess access) {
		this.readWrite.putIfAbsent(name, access != LockAccess.PLAIN);
	}

	/** Returns whether a name has been declared or requested as a read-write lock. */
	public boolean isReadWrite(String name) {
		return this.readWrite.getOrDefault(name, false);
	}

	/**
	 * Checks that a request fits the kind of its name.
	 * @throws IllegalStateException if it does not
	 */
	public void require(LeaseRequest request) {
		boolean requested = request.access() != LockAccess.PLAIN;
		Boolean known = this.readWrite.get(request.lock().name());
		if (known != null && known != requested) {
			throw AccessConflictExceptions.mixed(request);
		}
		if (known == null && requested && this.readWrite.size() < MAX_NAMES) {
			declare(request.lock().name(), request.access());
		}
	}

}
