package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.time.Moment;
import io.quorumlock.time.Ticker;
import org.assertj.core.util.introspection.FieldSupport;

/**
 * Looks into leases without touching them: asking a lease whether it is held may end it.
 */
public final class EngineAccess {

	private EngineAccess() {
	}

	/**
	 * Whether a holder who asked now would be told that the lease is held.
	 * @param lease the lease
	 * @param ticker the holder's clocks
	 * @return what it would be told
	 */
	public static boolean wouldBeHeld(Lease lease, Ticker ticker) {
		CallerLease held = (CallerLease) lease;
		return held.isLive() && deadline(lease).isAhead(ticker)
				&& held.readerSlots()
					.stream()
					.allMatch((readerSlot) -> readerSlot.voterSet().deadline().isAhead(ticker));
	}

	/**
	 * Until when a lease is held unless renewed.
	 * @param lease the lease
	 * @return the moment on the holder's clocks
	 */
	public static Moment deadline(Lease lease) {
		return ((CallerLease) lease).lease().voterSet().deadline();
	}

	/**
	 * Whether the lease was lost or released.
	 * @param lease the lease
	 * @return {@code true} if its state says so
	 */
	public static boolean hasEnded(Lease lease) {
		return !((CallerLease) lease).isLive();
	}

	/**
	 * Whether the lease was released.
	 * @param lease the lease
	 * @return {@code false} if it is held or was lost
	 */
	public static boolean wasReleased(Lease lease) {
		return hasEnded(lease) && ((CallerLease) lease).lossCause() == null;
	}

	/**
	 * The token under which the nodes granted the lease, whoever has it now.
	 * @param lease the lease
	 * @return the first token of its block
	 */
	public static long grantedToken(Lease lease) {
		return ((CallerLease) lease).lease().token();
	}

	/**
	 * For how long the holder has known that another instance waits.
	 * @param lease the lease
	 * @return nanoseconds, -1 if it does not know of any
	 */
	public static long contendedForNanos(Lease lease) {
		return ((CallerLease) lease).lease().contendedForNanos();
	}

	/**
	 * How long a grant of the lease lasts unless renewed.
	 * @param lease the lease
	 * @return the lease time
	 */
	public static Duration leaseTime(Lease lease) {
		return ((CallerLease) lease).lease().leaseTime();
	}

	/** Returns how many sessions an engine renews. Call it on the engine thread. */
	public static int watched(LockEngine engine) {
		return sizeOf(engine, "renewals.entries");
	}

	/** Returns for how many locks an engine keeps a queue or a group of readers. */
	public static int queued(LockEngine engine) {
		return sizeOf(engine, "queues.queues") + sizeOf(engine, "queues.permits.queues") + readOrWritten(engine);
	}

	/** Returns the number of locks that are read, plus the number that are written. */
	public static int readOrWritten(LockEngine engine) {
		return sizeOf(engine, "readWrite.groups") + sizeOf(engine, "readWrite.writerQueues.queues")
				+ sizeOf(engine, "readWrite.writerQueues.permits.queues");
	}

	private static int sizeOf(LockEngine engine, String fields) {
		return FieldSupport.EXTRACTION.fieldValue(fields, Map.class, engine.parts).size();
	}

	/** Ends a lease as if it could not be renewed. */
	public static void revoke(Lease lease) {
		((CallerLease) lease).simulateLoss();
	}

	/**
	 * Ends an engine as an application does that ends in good order: what it holds is
	 * released first.
	 * @param engine the engine
	 */
	public static void end(LockEngine engine) {
		engine.monitor().leases().forEach(Lease::release);
		engine.close(Duration.ZERO);
	}

	/**
	 * The names as the nodes know them, one for each key.
	 * @param lease the lease
	 * @return the full names
	 */
	public static List<String> fullNames(Lease lease) {
		return ((CallerLease) lease).lease().names();
	}

	/**
	 * A lock as the nodes would know it.
	 * @param namespace the namespace
	 * @param lock the lock
	 * @return the full names, one for each key
	 */
	public static List<String> fullNames(String namespace, LockName lock) {
		return QuorumSettings.defaults(namespace, "instance", 1).fullNames(lock);
	}

}
