package io.quorumlock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when another caller still holds the lock at the end of the wait time. The store
 * is working, and this is the normal result of contention. Try again later, or set a
 * longer wait time. If the call holds other locks, the message names them, because the
 * call may have been in a deadlock, which no wait time resolves.
 */
public final class LockNotAcquiredException extends LockException {

	private static final long serialVersionUID = 1L;

	private static final int MAX_SHOWN = 16;

	private final @Nullable String holder;

	/**
	 * Creates an exception for a lock whose holder is unknown.
	 * @param lock the requested lock
	 * @param elapsed how long the caller waited
	 */
	public LockNotAcquiredException(LockName lock, Duration elapsed) {
		this(lock, elapsed, null);
	}

	/**
	 * Creates an exception.
	 * @param lock the requested lock
	 * @param elapsed how long the caller waited
	 * @param holder the id of the instance that holds the lock, or {@code null} if it is
	 * unknown
	 */
	public LockNotAcquiredException(LockName lock, Duration elapsed, @Nullable String holder) {
		this(lock, null, elapsed, holder, null, List.of());
	}

	private LockNotAcquiredException(LockName lock, @Nullable Duration minHold, Duration elapsed,
			@Nullable String holder, @Nullable String explanation, List<LockName> held) {
		super(message(lock, minHold, elapsed, holder, explanation, held), lock, elapsed);
		this.holder = holder;
	}

	/**
	 * Creates an exception with all that is known about a call. This method is internal
	 * and may change in any version.
	 * @param request the request of the call
	 * @param elapsed how long the caller waited
	 * @param holder the id of the instance that holds the lock, or {@code null} if it is
	 * unknown
	 * @param explanation a sentence about the state of a read-write lock, or {@code null}
	 * @param held the locks that the call held while it waited
	 * @return the exception
	 * @hidden
	 */
	public static LockNotAcquiredException ofCall(LeaseRequest request, Duration elapsed, @Nullable String holder,
			@Nullable String explanation, List<LockName> held) {
		return new LockNotAcquiredException(request.lock(), request.minHold(), elapsed, holder, explanation, held);
	}

	private static String message(LockName lock, @Nullable Duration minHold, Duration elapsed, @Nullable String holder,
			@Nullable String explanation, List<LockName> held) {
		List<String> sentences = new ArrayList<>();
		sentences.add("Lock '" + lock + "' " + state(minHold) + "; gave up after " + elapsed.toMillis() + " ms");
		if (holder != null) {
			sentences.add("The holder is on instance '" + holder + "'");
		}
		if (explanation != null) {
			sentences.add(explanation);
		}
		if (!held.isEmpty()) {
			sentences.add("This call holds " + list(held));
		}
		sentences.add(advice(lock, held));
		return String.join(". ", sentences);
	}

	/** The store does not tell a running call from a lock that is only kept. */
	private static String state(@Nullable Duration minHold) {
		return (minHold == null || minHold.isZero()) ? "is held by another caller"
				: "is still taken, because an earlier call began less than its minHold of " + minHold.toMillis()
						+ " ms ago or has not ended";
	}

	/** A long list may be incomplete, because a thread remembers only its last locks. */
	private static String list(List<LockName> locks) {
		return locks.stream().limit(MAX_SHOWN).map((lock) -> "'" + lock + "'").collect(Collectors.joining(", "))
				+ ((locks.size() >= MAX_SHOWN) ? ", and perhaps more" : "");
	}

	private static String advice(LockName lock, List<LockName> held) {
		if (held.isEmpty()) {
			return "Try again later, or set a longer wait time";
		}
		if (held.stream().anyMatch((each) -> overlap(each, lock))) {
			return "It has requested a lock that it already holds. Nest such calls with LockTemplate, "
					+ "execute() or @DistributedLock, which are reentrant. Under a lease from acquire(), "
					+ "make the call within LockTemplate.runUnder(). A transaction in which runUnder() has used "
					+ "a lease keeps that lease until it ends";
		}
		return "If the holder needs such a lock, the two calls deadlock. Take locks in the same order everywhere";
	}

	private static boolean overlap(LockName one, LockName other) {
		return one.equals(other) || (one.name().equals(other.name()) && one.scope() == other.scope()
				&& !Collections.disjoint(one.keys(), other.keys()));
	}

	/**
	 * Returns the instance that held the lock when the store was last asked. That may be
	 * this instance, if another of its threads holds the lock.
	 * @return the instance id, or empty if the holder is unknown. With several nodes, the
	 * holder is known only if a quorum of them named the same holder
	 */
	public Optional<String> getHolder() {
		return Optional.ofNullable(this.holder);
	}

}
