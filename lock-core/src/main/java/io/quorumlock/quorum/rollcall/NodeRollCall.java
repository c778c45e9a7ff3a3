package io.quorumlock.quorum.rollcall;

import java.util.concurrent.TimeUnit;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.Operation.Intent;
import io.quorumlock.node.Operation.Report;
import io.quorumlock.node.RollRules;
import io.quorumlock.node.Words;
import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.quorum.link.RestartGuard;
import io.quorumlock.quorum.rollcall.Standing.Outlook;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Moment;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Sends this instance's beats to one node, and acts on what its {@link Standing}
 * concludes from the answers. A beat takes the place of every status query, so it
 * accompanies each renewal. Between renewals, one timer sends the next beat when it is
 * needed. The node's announcements only make that sooner, so they may be lost.
 */
final class NodeRollCall {

	/**
	 * After this many failures in a row, a beat is only repeated at the usual interval.
	 */
	private static final int QUICK_RETRIES = 5;

	private final int node;

	private final NodeLink link;

	private final RestartGuard guard;

	private final RollCall all;

	private final RollCallSettings settings;

	private final EngineThread thread;

	private final Standing standing;

	private final RollCallLog log;

	private Timers.@Nullable Timer timer;

	private long dueAt;

	private int failures;

	/** The pause of a newcomer, which grows while it waits for a roll. */
	private long newcomerNanos;

	/** The latest announcement that no beat has answered yet. */
	private @Nullable News news;

	/** From when a beat may answer another announcement. */
	private long attentiveAt;

	private final SealMemory seal;

	private boolean isListening;

	private boolean isWatchingHoldings;

	private boolean isOver;

	/** Whether only a roll is missing, as far as this instance knows. */
	private volatile boolean awaitsRoll = true;

	NodeRollCall(int node, NodeLink link, RestartGuard guard, RollCall all, RollCallSettings settings,
			EngineThread thread) {
		this.node = node;
		this.link = link;
		this.guard = guard;
		this.all = all;
		this.settings = settings;
		this.thread = thread;
		this.attentiveAt = thread.nanos();
		this.standing = new Standing(settings, thread.ticker());
		this.seal = new SealMemory(settings.rules(), thread.ticker());
		this.log = new RollCallLog(link.name(), this.standing, settings, thread.ticker());
	}

	Standing standing() {
		return this.standing;
	}

	String describe(boolean isQuarantined) {
		// A health check may have seen a change of which no beat has told yet
		return (isCalled() && this.standing.outlook().isQuarantined() == isQuarantined) ? this.log.describe() : "";
	}

	/** Returns whether the node has a roll call. Any thread may call this method. */
	boolean isCalled() {
		return !this.settings.guard().isZero() && this.link.callsRoll();
	}

	/** Returns whether only a roll is missing. Any thread may call this method. */
	boolean awaitsRoll() {
		return this.awaitsRoll && this.link.isConnected();
	}

	void start() {
		if (isCalled() && this.standing.lastSent() == 0) {
			beatWithin(0);
		}
	}

	/**
	 * Sends a beat now.
	 * @return {@code false} if this instance does not take part, and has sent nothing
	 */
	boolean beat() {
		cancelTimer();
		if (this.isOver || !isCalled()) {
			return false;
		}
		answerNews();
		long number = this.standing.nextBeat();
		Moment sentAt = Moment.now(this.thread.ticker());
		Operation.Beat beat = operation(Intent.STAYS, isReady());
		this.link.send(beat, (answer) -> answered(answer, number, sentAt, beat.report()));
		beatWithin(this.settings.beatNanos());
		return true;
	}

	/**
	 * Gives up the roll. Unless this instance keeps locks, the node also removes its
	 * entry. If the node turns out to be in a quarantine, a second beat reports the roll.
	 * @param done runs at least once, when the node has answered or timed out
	 */
	void leave(boolean keepsLocks, Runnable done) {
		boolean hasBeaten = this.standing.lastSent() > 0 && isCalled() && !this.isOver;
		this.isOver = true;
		this.awaitsRoll = false;
		cancelTimer();
		if (!hasBeaten) {
			done.run();
			return;
		}
		boolean leaves = this.settings.rules().leaves(keepsLocks);
		long number = this.standing.nextBeat();
		Moment sentAt = Moment.now(this.thread.ticker());
		Operation.Beat beat = operation(leaves ? Intent.LEAVES : Intent.KEEPS_LOCKS, leaves || isReady());
		this.link.send(beat, (answer) -> {
			if (leaves && answer instanceof Answer.Called called && !called.status().voting()
					&& this.standing.hear(called, number, sentAt) && !this.standing.report().equals(beat.report())) {
				this.link.send(operation(Intent.LEAVES, true), (second) -> done.run());
			}
			else {
				done.run();
			}
		});
	}

	private Operation.Beat operation(Intent intent, boolean isReady) {
		return new Operation.Beat(this.guard.statusQuery(), this.all.id(), intent, this.standing.givenUp(),
				isReady ? this.standing.report() : Report.NONE, this.seal.unsealedMillis());
	}

	private boolean isReady() {
		return this.settings.rules().isReady(this.all.holdings(), this.node, this.standing.epoch());
	}

	private void answered(Answer answer, long number, Moment sentAt, Report sent) {
		if (answer instanceof Answer.Overdue || this.isOver) {
			return;
		}
		if (answer instanceof Answer.Called called) {
			this.failures = 0;
			listen();
			heard(called, number, sentAt, sent);
			this.guard.heard(this.node, called.status());
			this.log.heard(called.status());
		}
		else if (answer instanceof Answer.VotingStatus status) {
			// The connection has turned out not to take part
			this.guard.heard(this.node, status);
		}
		else {
			this.awaitsRoll = false;
			if (++this.failures <= QUICK_RETRIES) {
				beatWithin(this.settings.shortNanos(4));
			}
		}
		this.all.changed();
	}

	private void heard(Answer.Called answer, long number, Moment sentAt, Report sent) {
		long epoch = this.standing.epoch();
		boolean wasKnown = this.standing.isKnown();
		if (!this.standing.hear(answer, number, sentAt)) {
			return;
		}
		this.seal.heard(answer);
		this.awaitsRoll = this.standing.outlook() == Outlook.NEWCOMER;
		this.newcomerNanos = this.awaitsRoll ? nextNewcomerPause() : 0;
		if (epoch != this.standing.epoch() || (!wasKnown && this.standing.isKnown())) {
			// This finds the sessions that were lost, and gives the others their full
			// time
			this.all.holdings().renew(this.node);
		}
		if (!answer.status().voting()) {
			inQuarantine(answer, sent);
		}
		else if (answer.offer() == Answer.Offer.WAIT) {
			beatWithin(this.newcomerNanos);
		}
		else if (!this.standing.roll().equals(answer.roll()) && number == this.standing.lastSent()) {
			// The roll was given up, and no beat is under way that says so
			beatWithin(this.settings.shortNanos(200));
		}
	}

	private long nextNewcomerPause() {
		return Math.min(Math.max(2 * this.newcomerNanos, this.settings.shortNanos(40)), this.settings.shortNanos(2));
	}

	private void inQuarantine(Answer.Called answer, Report sent) {
		Outlook outlook = this.standing.outlook();
		if (!this.standing.report().equals(sent) && !this.isWatchingHoldings) {
			this.isWatchingHoldings = true;
			this.thread.schedule(this.settings.shortNanos(100), this::watchHoldings);
		}
		long earlyNanos = this.settings.shortNanos(1) - TimeUnit.MILLISECONDS.toNanos(answer.calledForMillis());
		if (outlook == Outlook.CALLING && earlyNanos > 0) {
			beatWithin(earlyNanos + this.settings.shortNanos(100));
		}
		else if ((outlook == Outlook.CALLING || outlook == Outlook.NO_ROLL)
				&& -earlyNanos < this.settings.rollTime().toNanos()) {
			// The first moments matter most. Without a roll, other instances may report
			boolean isUrgent = outlook == Outlook.CALLING && -earlyNanos < this.settings.shortNanos(1);
			beatWithin(this.settings.shortNanos(isUrgent ? 10 : 2));
		}
	}

	/** Reports back as soon as the leases have been registered again. */
	private void watchHoldings() {
		boolean isNeeded = !this.isOver && this.guard.isQuarantined(this.node);
		this.isWatchingHoldings = isNeeded && !isReady();
		if (this.isWatchingHoldings) {
			this.thread.schedule(this.settings.shortNanos(40), this::watchHoldings);
		}
		else if (isNeeded) {
			beatWithin(0);
		}
	}

	private void listen() {
		if (!this.isListening) {
			this.isListening = true;
			this.link.subscribe(RollRules.CHANNEL, this::received);
			this.all.listen();
			// The roll may change before the subscription is in place
			beatWithin(this.settings.shortNanos(10));
		}
	}

	/**
	 * Beats after a moment, unless this instance has the announced roll. A newcomer does
	 * not wait for its turn, and has nothing to give up.
	 */
	private void received(String text) {
		News announced = Words.read(text, (words) -> new News(words.number(), words.next().equals(RollRules.OUTDATED)));
		if (announced == null
				|| (announced.isOutdated() ? this.awaitsRoll : announced.roll() == this.standing.roll().name())) {
			return;
		}
		this.news = announced;
		long pause = this.awaitsRoll ? 0 : this.attentiveAt - this.thread.nanos();
		beatWithin(Math.max(pause, this.settings.shortNanos(200)));
	}

	/**
	 * Gives up a roll that was announced as outdated. That happens only just before a
	 * beat, because the roll can still end a quarantine until then. The larger a fleet
	 * is, the longer the next announcement has to wait, so that one beat answers many
	 * starts.
	 */
	private void answerNews() {
		News announced = this.news;
		if (announced == null) {
			return;
		}
		this.news = null;
		long pause = this.standing.roll().members() * this.settings.shortNanos(200);
		this.attentiveAt = this.thread.nanos() + Math.min(pause, this.settings.shortNanos(2));
		if (announced.isOutdated() && announced.roll() == this.standing.roll().name() && this.link.isConnected()
				&& !this.standing.outlook().isQuarantined()) {
			this.standing.giveUp(announced.roll());
		}
	}

	private void beatWithin(long nanos) {
		long now = this.thread.nanos();
		if (!this.isOver && (this.timer == null || this.dueAt - now > nanos)) {
			cancelTimer();
			this.dueAt = now + nanos;
			this.timer = this.thread.schedule(nanos, this::beat);
		}
	}

	private void cancelTimer() {
		if (this.timer != null) {
			this.timer.cancel();
			this.timer = null;
		}
	}

	/** An announcement that a roll is new or outdated. */
	private record News(long roll, boolean isOutdated) {
	}

}
