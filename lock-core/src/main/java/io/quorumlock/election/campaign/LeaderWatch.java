package io.quorumlock.election.campaign;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

import io.quorumlock.Claim;
import io.quorumlock.election.GrantCause;
import io.quorumlock.election.Leader;
import io.quorumlock.election.LeaderChanged;
import io.quorumlock.election.term.RoleContext;
import io.quorumlock.quorum.acquire.OwnerReport;
import org.jspecify.annotations.Nullable;

/**
 * The leader of a role as last seen. Publishes an event for each new one. Changed on the
 * engine's thread, read by any.
 */
final class LeaderWatch {

	private final RoleContext context;

	/** The last leader, even if it no longer leads. */
	private volatile @Nullable Leader last;

	private boolean gaveUp;

	private long leftAt;

	private volatile @Nullable Leader present;

	private volatile boolean quorumReached = true;

	LeaderWatch(RoleContext context) {
		this.context = context;
	}

	Optional<Leader> leader() {
		return Optional.ofNullable(this.present);
	}

	@Nullable String previous() {
		Leader leader = this.last;
		return (leader != null) ? leader.instanceId() : null;
	}

	/** Why the role would be free if it were free now. */
	GrantCause vacancy() {
		String previous = previous();
		if (previous == null || (this.gaveUp && previous.equals(this.context.self()))) {
			return GrantCause.VACANT;
		}
		return this.gaveUp ? GrantCause.HANDOFF : GrantCause.EXPIRED;
	}

	/** The highest term that was seen, 0 if none. */
	long lastTerm() {
		Leader leader = this.last;
		return (leader != null) ? leader.term() : 0;
	}

	/** Whether a term is later than all that were seen. */
	boolean isNewer(long term) {
		return lastTerm() < term;
	}

	void saw(String instanceId, long term) {
		if (isNewer(term)) {
			String previous = previous();
			// A term is proposed as the leader's own clock in microseconds
			Leader leader = new Leader(instanceId, term, Instant.EPOCH.plus(term, ChronoUnit.MICROS), false);
			this.last = leader;
			this.present = leader;
			this.gaveUp = false;
			this.context.events()
				.post(term, instanceId, () -> lastTerm() == term && this.present != null,
						(stamp) -> new LeaderChanged(stamp, previous));
		}
		else if (lastTerm() == term && !(this.gaveUp && mayStillBeNamed())) {
			this.present = this.last;
			this.gaveUp = false;
		}
	}

	/**
	 * Whether nodes may still name a leader that has stepped down: until its lease has
	 * expired, or its successor has failed to come.
	 */
	private boolean mayStillBeNamed() {
		Duration longest = this.context.leaseTime().plus(this.context.settings().retryInterval().multipliedBy(3));
		return this.context.engine().ticker().nanos() - this.leftAt < longest.toNanos();
	}

	void saw(@Nullable Claim holder) {
		// Nodes may only remember a failed attempt of this instance
		if (holder != null && !holder.instanceId().equals(this.context.self())) {
			saw(holder.instanceId(), holder.token());
		}
	}

	/** Whether enough nodes answered when they were last asked who leads. */
	boolean isQuorumReached() {
		return this.quorumReached;
	}

	void saw(OwnerReport report) {
		this.quorumReached = report.quorum();
		if (report.holder() != null) {
			saw(report.holder());
		}
		else if (!report.quorum()) {
			unconfirmed();
		}
		else if (report.remaining().isZero()) {
			this.present = null;
		}
	}

	/**
	 * The leader of a term no longer leads.
	 * @return {@code false} if a later leader was seen already
	 */
	boolean left(long term, boolean planned) {
		if (lastTerm() > term) {
			return false;
		}
		this.present = null;
		if (planned) {
			this.gaveUp = true;
			this.leftAt = this.context.engine().ticker().nanos();
		}
		return true;
	}

	/** Too few nodes have answered to confirm the leader. */
	void unconfirmed() {
		Leader leader = this.present;
		if (leader != null && !leader.stale()) {
			this.present = new Leader(leader.instanceId(), leader.term(), leader.since(), true);
		}
	}

}
