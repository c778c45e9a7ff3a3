package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import io.quorumlock.election.term.RoleContext;
import io.quorumlock.log.Loggers;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.status.HolderOrWaiter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Detects, for the log, that the lease of another leader runs out. It only reads the
 * answers that a follower gets anyway.
 * <p>
 * A missing message of a hand-over proves nothing, because messages may be lost, and a
 * pooler carries none. So a lease counts as expired only if it was seen <em>overdue</em>,
 * and if the role was not free before the end of that lease. A lease is overdue if less
 * than half of its time is left, as a renewal is due after a third. Used on the engine's
 * thread only.
 */
final class LeaderExpiryDetector {

	private static final Logger logger = Loggers.get(LeaderExpiryDetector.class);

	/** By how much two answers may differ on the end of the same lease. */
	private static final long SLACK_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** What follows the host name in a generated instance id. */
	private static final Pattern RANDOM_PART = Pattern.compile("-\\p{XDigit}{8}$");

	private final RoleContext context;

	/** Whether the store has not yet told this instance who leads. */
	private boolean isNew = true;

	/** The leader whose lease is tracked, if any. */
	private @Nullable HolderOrWaiter holder;

	/** When that lease ends unless it is renewed, by the ticker. */
	private long endsAt;

	/** The most time that the lease is known to have had left. */
	private long longestNanos;

	/**
	 * Whether the holder has led since before this instance came, has not been seen to
	 * renew its lease, and has not been logged.
	 */
	private boolean mayBePredecessor;

	private boolean isOverdue;

	/** Whether the lease was shortened, which a hand-over does. */
	private boolean wasShortened;

	private boolean hasExpired;

	LeaderExpiryDetector(RoleContext context) {
		this.context = context;
	}

	/**
	 * Notes the answer to a query.
	 * @param waits whether this instance would take the role if it were free
	 */
	void saw(OwnerReport report, boolean waits) {
		if (!report.quorum()) {
			// The leader may be well, and only lack the store like this instance
			this.isOverdue = false;
			this.mayBePredecessor = false;
			this.longestNanos = 0;
		}
		else if (report.holder() != null) {
			saw(report.holder(), report.remaining(), waits);
		}
		else if (report.remaining().isZero()) {
			sawFree();
		}
	}

	/** Notes who holds the role, and for how long unless the lease is renewed. */
	void saw(HolderOrWaiter named, Duration remaining, boolean waits) {
		long left = remaining.toNanos();
		long end = now() + left;
		if (!named.equals(this.holder)) {
			track(named);
		}
		else if (Math.abs(end - this.endsAt) > Math.min(SLACK_NANOS, this.longestNanos / 4)) {
			this.mayBePredecessor = false;
			this.wasShortened = end - this.endsAt < 0;
		}
		this.endsAt = end;
		this.hasExpired = false;
		this.longestNanos = Math.max(this.longestNanos, left);
		this.isOverdue = left < this.longestNanos / 2 && !this.wasShortened;
		if (this.isOverdue && this.mayBePredecessor && waits) {
			this.mayBePredecessor = false;
			logWait(named, remaining);
		}
	}

	private void track(HolderOrWaiter named) {
		boolean isOwn = !this.isNew && named.instanceId().equals(this.context.self());
		this.holder = isOwn ? null : named;
		this.mayBePredecessor = this.isNew;
		this.wasShortened = false;
		// Other instances may have other settings, but a restart keeps the lease time
		boolean isRestart = this.isNew && host(named.instanceId()).equals(host(this.context.self()));
		this.longestNanos = isRestart ? this.context.leaseTime().toNanos() : 0;
		this.isNew = false;
	}

	private static String host(String instanceId) {
		return RANDOM_PART.matcher(instanceId).replaceFirst("");
	}

	private void sawFree() {
		this.hasExpired |= this.isOverdue && now() - this.endsAt > -Math.min(SLACK_NANOS, this.longestNanos / 10);
		this.isOverdue = false;
		this.isNew = false;
	}

	/**
	 * Notes that this instance has got the role.
	 * @return the instance whose lease has expired, or {@code null} if none is known
	 */
	@Nullable String takeOver() {
		sawFree();
		HolderOrWaiter former = this.holder;
		boolean isExpiry = this.hasExpired;
		this.holder = null;
		this.hasExpired = false;
		return (former != null && isExpiry) ? former.instanceId() : null;
	}

	/** Claims no death, because a living leader may have a shorter lease time. */
	private void logWait(HolderOrWaiter named, Duration remaining) {
		logger.atInfo()
			.addKeyValue("role", this.context.role())
			.addKeyValue("instance", this.context.self())
			.log("Waiting for role '{}': its leader {} has little time left on its lease. If that instance was "
					+ "killed, paused or cut off from the store, the lease expires in {} s", this.context.role(),
					named.instanceId(), remaining.plusMillis(999).toSeconds());
	}

	private long now() {
		return this.context.nanos();
	}

}
