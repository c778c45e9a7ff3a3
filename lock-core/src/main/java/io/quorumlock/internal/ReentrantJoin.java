package io.quorumlock.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import org.jspecify.annotations.Nullable;

/**
 * The leases that a call has joined because its caller already holds some of its keys.
 * This makes locks reentrant for each key. The call continues in one of three ways:
 * <ul>
 * <li>If no key is missing, it runs under {@link #lease()}.
 * <li>Otherwise, it acquires the {@link #remainder}, and runs under {@link #with}.
 * <li>If it does not get the remainder, it calls {@link #abandon()}.
 * </ul>
 * <p>
 * The call joins before it waits, because an outer call may end on another thread at any
 * time. This class is internal and thread-safe.
 */
public final class ReentrantJoin {

	/** The caller holds none of the keys. */
	public static final ReentrantJoin NONE = new ReentrantJoin(UnlockedLease.INSTANCE.lock(), List.of(), List.of(),
			null);

	private final LockName lock;

	private final List<SharedLease> joined;

	private final List<String> missing;

	/** The caller's lease that keeps it from getting the access that it needs. */
	private final @Nullable Lease obstacle;

	/** Decides who leaves the joined leases if a grant and a cancellation coincide. */
	private final AtomicBoolean settled = new AtomicBoolean();

	private ReentrantJoin(LockName lock, List<SharedLease> joined, List<String> missing, @Nullable Lease obstacle) {
		this.obstacle = obstacle;
		this.lock = lock;
		this.joined = joined;
		this.missing = missing;
	}

	/**
	 * Joins a single lease that covers the whole lock, if there is one.
	 * @param held the leases of the caller, the outermost first
	 * @param source the object that grants the lock
	 */
	public static ReentrantJoin ofWhole(List<SharedLease> held, Object source, LockName lock) {
		for (int i = held.size() - 1; i >= 0; i--) {
			for (SharedLease part : held.get(i).parts()) {
				ReentrantJoin whole = part.covers(source, lock) ? joinAlone(lock, part) : NONE;
				if (whole != NONE) {
					return whole;
				}
			}
		}
		return NONE;
	}

	/**
	 * Joins the calls that already run under a certain lease, if there are any.
	 * @param held the leases of the caller
	 */
	public static ReentrantJoin ofLease(List<SharedLease> held, Lease lease) {
		for (SharedLease shared : held) {
			ReentrantJoin whole = (shared.lease() == lease) ? joinAlone(lease.lock(), shared) : NONE;
			if (whole != NONE) {
				return whole;
			}
		}
		return NONE;
	}

	/** Joins last, so that no error can come between the join and the caller. */
	private static ReentrantJoin joinAlone(LockName lock, SharedLease shared) {
		ReentrantJoin whole = new ReentrantJoin(lock, List.of(shared), List.of(), null);
		return shared.join() ? whole : NONE;
	}

	/**
	 * Joins the leases that hold any key of a request.
	 * @param held the leases of the caller, the outermost first
	 * @param source the object that grants the lock
	 * @param legacyKeys additional keys, of which the call needs any one; usually empty
	 */
	public static ReentrantJoin ofKeys(List<SharedLease> held, Object source, LeaseRequest request,
			List<String> legacyKeys) {
		if (held.isEmpty()) {
			return NONE;
		}
		LockName lock = request.lock();
		Lease obstacle = obstacle(held, source, request);
		if (obstacle != null) {
			return new ReentrantJoin(lock, List.of(), List.of(), obstacle);
		}
		if (legacyKeys.isEmpty()) {
			ReentrantJoin whole = ofWhole(held, source, lock);
			if (whole != NONE || lock.keys().size() < 2) {
				return whole;
			}
		}
		List<SharedLease> candidates = candidates(held, source, request);
		// The list has room for all leases, so that adding one cannot fail after its join
		List<SharedLease> joined = new ArrayList<>(candidates.size() + 1);
		try {
			ReentrantJoin whole = legacyKeys.isEmpty() ? NONE : ofWhole(held, source, lock);
			if (whole != NONE) {
				joined.add(whole.joined.get(0));
			}
			return ofEachKey(lock, legacyKeys, candidates, joined);
		}
		catch (Error ex) {
			leaveQuietly(joined, 0);
			throw ex;
		}
	}

	private static ReentrantJoin ofEachKey(LockName lock, List<String> legacyKeys, List<SharedLease> candidates,
			List<SharedLease> joined) {
		List<String> missing = new ArrayList<>();
		for (String key : lock.keys()) {
			if (joinOneOf(List.of(key), candidates, joined) == null) {
				missing.add(key);
			}
		}
		String additional = joinOneOf(legacyKeys, candidates, joined);
		if (joined.isEmpty()) {
			return NONE;
		}
		List<String> keys = new ArrayList<>(lock.keys());
		if (additional != null) {
			keys.add(additional);
		}
		return new ReentrantJoin(new LockName(lock.name(), keys, lock.scope()), joined, missing, null);
	}

	/** Returns a lease of the caller that covers the lock with a weaker access. */
	private static @Nullable Lease obstacle(List<SharedLease> held, Object source, LeaseRequest request) {
		for (SharedLease shared : held) {
			for (SharedLease part : shared.parts()) {
				if (!part.allows(request.access()) && part.covers(source, request.lock()) && part.isInUse()) {
					return part.lease();
				}
			}
		}
		return null;
	}

	/** Returns the leases of the same name that are as exclusive as the request needs. */
	private static List<SharedLease> candidates(List<SharedLease> held, Object source, LeaseRequest request) {
		List<SharedLease> candidates = new ArrayList<>();
		for (SharedLease shared : held) {
			for (SharedLease part : shared.parts()) {
				if (part.hasNameOf(source, request.lock()) && part.lease().permits() <= request.permits()
						&& part.allows(request.access())) {
					candidates.add(part);
				}
			}
		}
		return candidates;
	}

	/**
	 * Joins a candidate that holds one of the keys, unless a joined lease already does.
	 * @return that key, or {@code null} if none of the keys is held
	 */
	private static @Nullable String joinOneOf(List<String> keys, List<SharedLease> candidates,
			List<SharedLease> joined) {
		for (SharedLease shared : joined) {
			String key = heldBy(shared, keys);
			if (key != null) {
				return key;
			}
		}
		for (SharedLease shared : candidates) {
			String key = heldBy(shared, keys);
			if (key != null && shared.join()) {
				joined.add(shared);
				return key;
			}
		}
		return null;
	}

	private static @Nullable String heldBy(SharedLease shared, List<String> keys) {
		for (String key : shared.lease().lock().keys()) {
			if (keys.contains(key)) {
				return key;
			}
		}
		return null;
	}

	/** Returns the leases that the call has joined, as the store has granted them. */
	public List<SharedLease> joined() {
		return Collections.unmodifiableList(this.joined);
	}

	/** Returns whether the call has nothing left to acquire. */
	public boolean isComplete() {
		return this != NONE && this.obstacle == null && this.missing.isEmpty();
	}

	/** Returns the lease of a complete call, which the call must leave. */
	public SharedLease lease() {
		try {
			return (this.joined.size() == 1) ? this.joined.get(0) : combine(this.joined, this.joined);
		}
		catch (Error ex) {
			abandon();
			throw ex;
		}
	}

	/**
	 * Returns the request for the missing keys of an incomplete call.
	 * @throws IllegalStateException if the caller holds the lock with another access, so
	 * that the call would wait for its own caller
	 */
	public LeaseRequest remainder(LeaseRequest request) {
		if (this == NONE) {
			return request;
		}
		if (this.obstacle != null) {
			throw AccessConflictExceptions.nested(request, this.obstacle.access());
		}
		return new LeaseRequest(new LockName(this.lock.name(), this.missing, this.lock.scope()), request.leaseTime(),
				request.waitTime(), request.maxHold(), request.minHold(), request.retain(), request.permits(),
				request.access());
	}

	/**
	 * Returns the lease of a call that has acquired its missing keys. The call must leave
	 * only the returned lease.
	 */
	public SharedLease with(SharedLease acquired) {
		if (this == NONE) {
			return acquired;
		}
		List<SharedLease> parts = new ArrayList<>(this.joined);
		parts.add(acquired);
		SharedLease all = combine(parts, parts);
		return this.settled.getAndSet(true) ? combine(parts, List.of(acquired)) : all;
	}

	/** Does what {@link #with} does, and leaves all leases if that fails. */
	public SharedLease withOrLeave(SharedLease acquired) {
		try {
			return with(acquired);
		}
		catch (Error ex) {
			acquired.leaveQuietly();
			abandon();
			throw ex;
		}
	}

	/**
	 * Leaves the joined leases. It has no effect a second time, or after {@link #with}.
	 */
	public void abandon() {
		if (this != NONE && !this.settled.getAndSet(true)) {
			CompletionStage<Void> unused = leave(this.joined);
		}
	}

	private SharedLease combine(List<SharedLease> parts, List<SharedLease> toLeave) {
		CombinedLease combined = new CombinedLease(this.lock, parts);
		// The lease is its own source, so that nested calls join only its parts
		return new SharedLease(combined, combined, () -> {
			try {
				combined.end();
			}
			catch (Error ex) {
				leaveQuietly(toLeave, 0);
				throw ex;
			}
			return leave(toLeave);
		});
	}

	/** Leaves all leases, even if one of the releases fails. */
	private static CompletionStage<Void> leave(List<SharedLease> leases) {
		int next = 0;
		try {
			CompletableFuture<?>[] left = new CompletableFuture<?>[leases.size()];
			while (next < left.length) {
				int current = next++;
				left[current] = leave(leases.get(current));
			}
			return CompletableFuture.allOf(left);
		}
		catch (Error ex) {
			leaveQuietly(leases, next);
			throw ex;
		}
	}

	private static CompletableFuture<Void> leave(SharedLease shared) {
		try {
			return shared.leave().toCompletableFuture();
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	/**
	 * Leaves the leases from an index on, without an iterator, which would need memory.
	 */
	private static void leaveQuietly(List<SharedLease> leases, int from) {
		for (int i = from; i < leases.size(); i++) {
			leases.get(i).leaveQuietly();
		}
	}

}
