package io.quorumlock.quorum.rollcall;

import java.util.concurrent.TimeUnit;

import io.quorumlock.node.Answer;
import io.quorumlock.node.LineCodec;
import io.quorumlock.node.MembershipRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.Operation.Intent;
import io.quorumlock.node.Operation.Report;
import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.quorum.link.RestartGuard;
import io.quorumlock.quorum.rollcall.MembershipState.Outlook;
import io.quorumlock.quorum.rollcall.legacy.ProtocolFlagDelay;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Moment;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Sends this instance's heartbeats to one node, and acts on what its
 * {@link MembershipState} concludes from the answers. A heartbeat takes the place of
 * every status query, so it accompanies each renewal. Between renewals, one timer sends
 * the next heartbeat when it is needed. The node's announcements only make that sooner,
 * so they may be lost.
 */
final class NodeRollCall {

	/**
	 * After this many failures in a row, a heartbeat is only repeated at the usual
	 * interval.
	 */
	private static final int QUICK_RETRIES = 5;

	private final int node;

	private final NodeLink link;

	private final RestartGuard guard;

	private final RollCall all;

	private final RollCallSettings settings;

	private final EngineThread thread;

	private final MembershipState membership;

	private final RollCallLog log;

	private Timers.@Nullable Timer timer;

	private long dueAt;

	private int failures;

	/** The pause of a newcomer, which grows while it waits for a membership view. */
	private long newcomerNanos;

	/** The latest announcement that no heartbeat has answered yet. */
	private @Nullable News news;

	/** From when a heartbeat may answer another announcement. */
	private long attentiveAt;

	private final ProtocolFlagDelay flagDelay;

	private boolean isListening;

	private boolean isPollingHoldings;

	private boolean isOver;

	/** Whether only a view is missing, as far as this instance knows. */
	private volatile boolean awaitsView = true;

	NodeRollCall(int node, NodeLink link, RestartGuard guard, RollCall all, RollCallSettings settings,
			EngineThread thread) {
		this.node = node;
		this.link = link;
		this.guard = guard;
		this.all = all;
		this.settings = settings;
		this.thread = thread;
		this.attentiveAt = thread.nanos();
		this.membership = new MembershipState(settings, thread.ticker());
		this.flagDelay = new ProtocolFlagDelay(settings.rules().givesUpFlagging(), thread.ticker());
		this.log = new RollCallLog(link.name(), guard.hasOneNode(), this.membership, settings, thread.ticker());
	}

	MembershipState membership() {
		return this.membership;
	}

	String describe(boolean isQuarantined) {
		// A health check may have seen a change of which no heartbeat has told yet
		return (takesPart() && this.membership.outlook().isQuarantined() == isQuarantined) ? this.log.describe() : "";
	}

	/** Returns whether the node has a roll call. Any thread may call this method. */
	boolean takesPart() {
		return !this.settings.guard().isZero() && this.link.usesRollCall();
	}

	/** Returns whether only a view is missing. Any thread may call this method. */
	boolean awaitsView() {
		return this.awaitsView && this.link.isConnected();
	}

	void start() {
		if (takesPart() && this.membership.lastSent() == 0) {
			sendHeartbeatWithin(0);
		}
	}

	/**
	 * Sends a heartbeat now.
	 * @return {@code false} if this instance does not take part, and has sent nothing
	 */
	boolean sendHeartbeat() {
		cancelTimer();
		if (this.isOver || !takesPart()) {
			return false;
		}
		answerNews();
		long number = this.membership.nextHeartbeat();
		Moment sentAt = Moment.now(this.thread.ticker());
		Operation.Heartbeat heartbeat = operation(Intent.STAYS, isReady());
		this.link.send(heartbeat, (answer) -> answered(answer, number, sentAt, heartbeat.report()));
		sendHeartbeatWithin(this.settings.heartbeatNanos());
		return true;
	}

	/**
	 * Gives up the view. Unless this instance keeps locks, the node also removes its
	 * entry. If the node turns out to be in a quarantine, a second heartbeat reports the
	 * view.
	 * @param done runs at least once, when the node has answered or timed out
	 */
	void leave(boolean keepsLocks, Runnable done) {
		boolean hasTakenPart = this.membership.lastSent() > 0 && takesPart() && !this.isOver;
		this.isOver = true;
		this.awaitsView = false;
		cancelTimer();
		if (!hasTakenPart) {
			done.run();
			return;
		}
		boolean leaves = this.settings.rules().leaves(keepsLocks);
		long number = this.membership.nextHeartbeat();
		Moment sentAt = Moment.now(this.thread.ticker());
		Operation.Heartbeat heartbeat = operation(leaves ? Intent.LEAVES : Intent.KEEPS_LOCKS, leaves || isReady());
		this.link.send(heartbeat, (answer) -> {
			if (leaves && answer instanceof Answer.RollCallStatus rollCallStatus && !rollCallStatus.status().voting()
					&& this.membership.hear(rollCallStatus, number, sentAt)
					&& !this.membership.report().equals(heartbeat.report())) {
				this.link.send(operation(Intent.LEAVES, true), (second) -> done.run());
			}
			else {
				done.run();
			}
		});
	}

	private Operation.Heartbeat operation(Intent intent, boolean isReady) {
		return new Operation.Heartbeat(this.guard.statusQuery(), this.all.id(), intent, this.membership.givenUp(),
				isReady ? this.membership.report() : Report.NONE, this.flagDelay.unflaggedMillis());
	}

	private boolean isReady() {
		return this.settings.rules().isReady(this.all.holdings(), this.node, this.membership.epoch());
	}

	private void answered(Answer answer, long number, Moment sentAt, Report sent) {
		if (answer instanceof Answer.Overdue || this.isOver) {
			return;
		}
		if (answer instanceof Answer.RollCallStatus rollCallStatus) {
			this.failures = 0;
			listen();
			heard(rollCallStatus, number, sentAt, sent);
			this.guard.heard(this.node, rollCallStatus.status());
			this.log.heard(rollCallStatus.status(), this.guard.isNew(this.node));
		}
		else if (answer instanceof Answer.VotingStatus status) {
			// The connection has turned out not to take part
			this.guard.heard(this.node, status);
		}
		else {
			this.awaitsView = false;
			if (++this.failures <= QUICK_RETRIES) {
				sendHeartbeatWithin(this.settings.shortNanos(4));
			}
		}
		this.all.changed();
	}

	private void heard(Answer.RollCallStatus answer, long number, Moment sentAt, Report sent) {
		long epoch = this.membership.epoch();
		boolean wasKnown = this.membership.isKnown();
		if (!this.membership.hear(answer, number, sentAt)) {
			return;
		}
		this.flagDelay.heard(answer);
		this.awaitsView = this.membership.outlook() == Outlook.NEWCOMER;
		this.newcomerNanos = this.awaitsView ? nextNewcomerPause() : 0;
		if (epoch != this.membership.epoch() || (!wasKnown && this.membership.isKnown())) {
			// This finds the sessions that were lost, and gives the others their full
			// time
			this.all.holdings().renew(this.node);
		}
		if (!answer.status().voting()) {
			inQuarantine(answer, sent);
		}
		else if (answer.offer() == Answer.Offer.WAIT) {
			sendHeartbeatWithin(this.newcomerNanos);
		}
		else if (!this.membership.view().equals(answer.view()) && number == this.membership.lastSent()) {
			// The view was given up, and no heartbeat is under way that says so
			sendHeartbeatWithin(this.settings.shortNanos(200));
		}
	}

	private long nextNewcomerPause() {
		return Math.min(Math.max(2 * this.newcomerNanos, this.settings.shortNanos(40)), this.settings.shortNanos(2));
	}

	private void inQuarantine(Answer.RollCallStatus answer, Report sent) {
		Outlook outlook = this.membership.outlook();
		if (!this.membership.report().equals(sent) && !this.isPollingHoldings) {
			this.isPollingHoldings = true;
			this.thread.schedule(this.settings.shortNanos(100), this::pollHoldings);
		}
		long earlyNanos = this.settings.shortNanos(1) - TimeUnit.MILLISECONDS.toNanos(answer.calledForMillis());
		if (outlook == Outlook.REPORTING && earlyNanos > 0) {
			sendHeartbeatWithin(earlyNanos + this.settings.shortNanos(100));
		}
		else if ((outlook == Outlook.REPORTING || outlook == Outlook.NO_VIEW)
				&& -earlyNanos < this.settings.viewTime().toNanos()) {
			// The first moments matter most. Without a view, other instances may report
			boolean isUrgent = outlook == Outlook.REPORTING && -earlyNanos < this.settings.shortNanos(1);
			sendHeartbeatWithin(this.settings.shortNanos(isUrgent ? 10 : 2));
		}
	}

	/** Reports back as soon as the leases have been registered again. */
	private void pollHoldings() {
		boolean isNeeded = !this.isOver && this.guard.isQuarantined(this.node);
		this.isPollingHoldings = isNeeded && !isReady();
		if (this.isPollingHoldings) {
			this.thread.schedule(this.settings.shortNanos(40), this::pollHoldings);
		}
		else if (isNeeded) {
			sendHeartbeatWithin(0);
		}
	}

	private void listen() {
		if (!this.isListening) {
			this.isListening = true;
			this.link.subscribe(MembershipRules.CHANNEL, this::received);
			this.all.listen();
			// The view may change before the subscription is in place
			sendHeartbeatWithin(this.settings.shortNanos(10));
		}
	}

	/**
	 * Sends a heartbeat after a moment, unless this instance has the announced view. A
	 * newcomer does not wait for its turn, and has nothing to give up.
	 */
	private void received(String text) {
		News announced = LineCodec.read(text,
				(fields) -> new News(fields.number(), fields.next().equals(MembershipRules.OUTDATED)));
		if (announced == null
				|| (announced.isOutdated() ? this.awaitsView : announced.view() == this.membership.view().name())) {
			return;
		}
		this.news = announced;
		long pause = this.awaitsView ? 0 : this.attentiveAt - this.thread.nanos();
		sendHeartbeatWithin(Math.max(pause, this.settings.shortNanos(200)));
	}

	/**
	 * Gives up a view that was announced as outdated. That happens only just before a
	 * heartbeat, because the view can still end a quarantine until then. The larger a
	 * fleet is, the longer the next announcement has to wait, so that one heartbeat
	 * answers many starts.
	 */
	private void answerNews() {
		News announced = this.news;
		if (announced == null) {
			return;
		}
		this.news = null;
		long pause = this.membership.view().members() * this.settings.shortNanos(200);
		this.attentiveAt = this.thread.nanos() + Math.min(pause, this.settings.shortNanos(2));
		if (announced.isOutdated() && announced.view() == this.membership.view().name() && this.link.isConnected()
				&& !this.membership.outlook().isQuarantined()) {
			this.membership.giveUp(announced.view());
		}
	}

	private void sendHeartbeatWithin(long nanos) {
		long now = this.thread.nanos();
		if (!this.isOver && (this.timer == null || this.dueAt - now > nanos)) {
			cancelTimer();
			this.dueAt = now + nanos;
			this.timer = this.thread.schedule(nanos, this::sendHeartbeat);
		}
	}

	private void cancelTimer() {
		if (this.timer != null) {
			this.timer.cancel();
			this.timer = null;
		}
	}

	/** An announcement that a view is new or outdated. */
	private record News(long view, boolean isOutdated) {
	}

}
