package io.quorumlock.election.campaign;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

import io.quorumlock.election.GrantCause;
import io.quorumlock.election.Leader;
import io.quorumlock.election.LeaderChanged;
import io.quorumlock.election.term.RoleContext;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.status.HolderOrWaiter;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the last known leader of a role, and publishes {@link LeaderChanged} for each
 * new term. The state changes on the engine's thread. Any thread may read it.
 */
final class LeaderTracker {

	private final RoleContext context;

	private final Runnable onNewTerm;

	/** The leader of the highest known term, even if that term has ended. */
	private volatile @Nullable Leader last;

	/** Whether the last leader stepped down, as opposed to losing its lease. */
	private boolean gaveUp;

	/** When the last leader stepped down, by the ticker. */
	private long leftAt;

	/** The current leader, or {@code null} if the role seems to be free. */
	private volatile @Nullable Leader present;

	private volatile boolean quorumReached = true;

	/**
	 * Creates a tracker that knows no leader.
	 * @param onNewTerm runs when another instance is found to have begun a term
	 */
	LeaderTracker(RoleContext context, Runnable onNewTerm) {
		this.context = context;
		this.onNewTerm = onNewTerm;
	}

	Optional<Leader> leader() {
		return Optional.ofNullable(this.present);
	}

	@Nullable String previous() {
		Leader leader = this.last;
		return (leader != null) ? leader.instanceId() : null;
	}

	/** Returns the cause to report if this instance acquires the role now. */
	GrantCause vacancy() {
		String previous = previous();
		if (previous == null || (this.gaveUp && previous.equals(this.context.self()))) {
			return GrantCause.VACANT;
		}
		return this.gaveUp ? GrantCause.HANDOFF : GrantCause.EXPIRED;
	}

	/** Returns the highest known term, or 0 if there is none. */
	long lastTerm() {
		Leader leader = this.last;
		return (leader != null) ? leader.term() : 0;
	}

	/** Returns whether a term is higher than all known terms. */
	boolean isNewer(long term) {
		return lastTerm() < term;
	}

	void saw(String instanceId, long term) {
		if (isNewer(term)) {
			String previous = previous();
			// The number of a term is the leader's clock in microseconds when it asked,
			// but after a roll call it lies in the future
			long since = Math.min(term, this.context.engine().thread().ticker().wallMicros());
			Leader leader = new Leader(instanceId, term, Instant.EPOCH.plus(since, ChronoUnit.MICROS), false);
			this.last = leader;
			this.present = leader;
			this.gaveUp = false;
			this.context.events()
				.post(term, instanceId, () -> lastTerm() == term && this.present != null,
						(stamp) -> new LeaderChanged(stamp, previous));
			if (!instanceId.equals(this.context.self())) {
				this.onNewTerm.run();
			}
		}
		else if (lastTerm() == term && !(this.gaveUp && mayStillBeNamed())) {
			this.present = this.last;
			this.gaveUp = false;
		}
	}

	/**
	 * Returns whether the store may still report a leader that has stepped down. It does
	 * so until that leader's lease has expired, or the reservation for its successor has
	 * ended.
	 */
	private boolean mayStillBeNamed() {
		Duration longest = this.context.leaseTime().plus(this.context.settings().retryInterval().multipliedBy(3));
		return this.context.nanos() - this.leftAt < longest.toNanos();
	}

	void saw(@Nullable HolderOrWaiter holder) {
		// If the store names this instance, that may be left over from a failed attempt
		if (holder != null && !holder.instanceId().equals(this.context.self())) {
			saw(holder.instanceId(), holder.token());
		}
	}

	/** Returns whether the store was available when it was last asked for the leader. */
	boolean isQuorumReached() {
		return this.quorumReached;
	}

	void saw(OwnerReport report) {
		this.quorumReached = report.quorum();
		if (report.holder() != null) {
			saw(report.holder());
			if (report.successor() != null && !report.holder().instanceId().equals(this.context.self())) {
				left(report.holder().token(), true);
			}
		}
		else if (!report.quorum()) {
			unconfirmed();
		}
		else if (report.remaining().isZero()) {
			this.present = null;
		}
	}

	/**
	 * Records that the leader of a term no longer leads.
	 * @return {@code false} if a later term is already known, so that the news is
	 * outdated
	 */
	boolean left(long term, boolean planned) {
		if (lastTerm() > term) {
			return false;
		}
		this.present = null;
		if (planned) {
			this.gaveUp = true;
			this.leftAt = this.context.nanos();
		}
		return true;
	}

	/** Marks the current leader as stale, because the store could not confirm it. */
	void unconfirmed() {
		Leader leader = this.present;
		if (leader != null && !leader.stale()) {
			this.present = new Leader(leader.instanceId(), leader.term(), leader.since(), true);
		}
	}

}
