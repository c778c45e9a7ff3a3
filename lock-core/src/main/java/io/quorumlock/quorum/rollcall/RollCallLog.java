package io.quorumlock.quorum.rollcall;

import java.util.Locale;

import io.quorumlock.log.Loggers;
import io.quorumlock.node.Answer;
import io.quorumlock.quorum.rollcall.MembershipState.Outlook;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Says for what the roll call of one node is waiting, in the log and in the details of
 * health and exceptions. A wait is logged once, when it lasts longer than usual.
 */
final class RollCallLog {

	private static final Logger logger = Loggers.get(RollCallLog.class);

	private final String node;

	/** What the messages call the node, which is "store" if there is no other. */
	private final String noun;

	private final MembershipState membership;

	private final Ticker ticker;

	private final long usualNanos;

	/**
	 * The epoch of the present wait, negative for a newcomer, or zero if there is none.
	 */
	private long wait;

	private long waitingSince;

	private boolean isLogged;

	/**
	 * The latest status of a quarantine in which this instance reports its membership
	 * view.
	 */
	private Answer.@Nullable VotingStatus reportingStatus;

	private int members;

	RollCallLog(String node, boolean isAlone, MembershipState membership, RollCallSettings settings, Ticker ticker) {
		this.node = node;
		this.noun = isAlone ? "store" : "node";
		this.membership = membership;
		this.ticker = ticker;
		this.usualNanos = settings.shortNanos(1) + settings.shortNanos(2);
	}

	/** Describes the latest outlook, or returns an empty string if all is well. */
	String describe() {
		int awaited = this.membership.awaited();
		return switch (this.membership.outlook()) {
			case KNOWN -> "";
			case NEWCOMER ->
				"this instance is new in the roll call, and is waiting to be admitted by a running " + "instance";
			case NOT_FLAGGED -> "there is no roll call, because an instance without it has used the store within a "
					+ "day. That instance may have lock.roll-call=false, connect through a pooler, or belong to "
					+ "another application";
			case ALONE -> "there is no roll call, because this instance was the only one. For a shorter wait, run a "
					+ "second instance or shorten the lease time";
			case NO_VIEW -> "this instance cannot answer the roll call, because it does not know how many instances "
					+ "have been running lately. The other instances may still end the quarantine";
			case REPORTING ->
				(awaited <= 0) ? "all instances have reported back, so the roll call ends this as soon as that is safe"
						: "the roll call is waiting for " + awaited + " of " + this.membership.view().members()
								+ " instances. Those that are missing may be reconnecting, paused, cut off or killed, "
								+ "and may still hold locks";
		};
	}

	/**
	 * Logs what has changed with a status.
	 * @param isNew whether the server is new, so that nobody expects a roll call
	 */
	void heard(Answer.VotingStatus status, boolean isNew) {
		Outlook outlook = this.membership.outlook();
		logEarlyEnd(status);
		long present = (outlook == Outlook.KNOWN) ? 0 : this.membership.epoch() * (status.voting() ? -1 : 1);
		if (present != this.wait) {
			if (this.isLogged && this.wait < 0 && present == 0) {
				logger.atInfo()
					.addKeyValue("node", this.node)
					.log("This instance has been admitted on lock {} {}, and its leases have their full time",
							this.noun, this.node);
			}
			this.wait = present;
			this.waitingSince = this.ticker.nanos();
			this.isLogged = false;
		}
		boolean isLong = this.ticker.nanos() - this.waitingSince >= this.usualNanos || outlook == Outlook.NOT_FLAGGED
				|| outlook == Outlook.ALONE;
		if (present != 0 && isLong && !this.isLogged && !isNew) {
			this.isLogged = true;
			logWait(outlook);
		}
	}

	private void logWait(Outlook outlook) {
		if (outlook == Outlook.NEWCOMER) {
			logger.atInfo()
				.addKeyValue("node", this.node)
				.log("This instance is new on lock {} {}, and no running instance has admitted it. The other "
						+ "instances may all have been killed, or they may get no messages from the store. For up to "
						+ "30 s, its leases last only 2 s without a renewal, and it takes no roles and no scheduled "
						+ "runs. To avoid this wait, stop instances with SIGTERM instead of SIGKILL", this.noun,
						this.node);
		}
		else {
			logger.atInfo()
				.addKeyValue("node", this.node)
				.log("Lock {} {} is still quarantined: {}", this.noun, this.node, describe());
		}
	}

	/** Logs that a quarantine in which this instance has reported has ended early. */
	private void logEarlyEnd(Answer.VotingStatus status) {
		Answer.VotingStatus before = this.reportingStatus;
		if (before != null && status.voting() && status.incarnation() == before.incarnation()
				&& (status.nodeMicros() - before.nodeMicros()) / 1000 < before.remainingMillis() - 1) {
			logger.atInfo()
				.addKeyValue("node", this.node)
				.log("The roll call has ended the quarantine of lock {} {} after {} s, because all instances ({}) "
						+ "have registered their locks again", this.noun, this.node,
						String.format(Locale.ROOT, "%.1f", (status.nodeMicros() - status.incarnation()) / 1e6),
						this.members);
		}
		this.reportingStatus = (!status.voting() && this.membership.outlook() == Outlook.REPORTING) ? status : null;
		this.members = this.membership.view().members();
	}

}
