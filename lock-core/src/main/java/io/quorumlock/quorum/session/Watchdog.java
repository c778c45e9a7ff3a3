package io.quorumlock.quorum.session;

import java.util.Objects;
import java.util.function.Consumer;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.quorum.rollcall.RollCall;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.Moment;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * Renews this instance's locks on one node, so that they do not expire while they are
 * held. It does not renew each lock. A node keeps a grant for as long as the
 * <em>session</em> under which it was made, so the watchdog renews that session. There is
 * one watchdog for each node and lease time. It opens the session on first use, and
 * closes it after a lease time without use.
 * <p>
 * A renewal takes these steps:
 * <ol>
 * <li>The {@link RenewalTimer} calls {@link #wake()} after about a third of the lease
 * time.
 * <li>The watchdog notes the time, and sends the node one {@link Operation.Renew}. On
 * Redis, the function {@code renew} of {@code lease-node.lua} answers it.
 * <li>If the node confirms, the session's deadline becomes the noted time plus the lease
 * time, minus a margin for clock drift. It counts from the request and not from the
 * answer, so the session ends here before it ends on the node.
 * <li>The watchdog tells its listener, the {@code LeaseGroup}, which moves the deadlines
 * of the leases. A lease is held for as long as the sessions on a quorum of the nodes
 * that granted it are valid. If that deadline passes, the lease is lost for good.
 * </ol>
 * <p>
 * If the node does not confirm, the watchdog tries again after a twelfth of the lease
 * time, unless the answer is only overdue and the quorum has to wait for it anyway.
 * {@link SessionTimes} computes all these times.
 * <p>
 * If the node no longer knows the session, its votes stop counting, and a lease that is
 * left with fewer votes than the quorum is lost at once. If the node has lost its data,
 * it grants nothing new during its <em>quarantine</em>, so its votes count until the
 * session's deadline. In both cases the watchdog opens a new session if a lease needs
 * one, under which the leases ask for the node's vote again.
 * <p>
 * A {@link Session} is first <em>opening</em> and has no deadline. It is
 * <em>confirmed</em> when the node has answered, and each confirmed renewal moves its
 * deadline. It <em>ends</em> when the node no longer knows it, when its opening fails,
 * when it is needed after its deadline, or when it is closed.
 * <p>
 * A quarantine ends early when all instances that may hold locks have reported back to
 * the node. The package {@code rollcall} explains this <em>roll call</em>. Until the
 * other instances know of this instance, it is a <em>newcomer</em>, whose confirmations
 * count only for a short time, so the session is renewed more often.
 * <p>
 * There is at most one current session. An ended session is never opened again, because
 * that could revive grants that this instance has given up. Its successor gets a new id.
 * Only the engine thread, {@code lock-watchdog}, uses this class.
 */
final class Watchdog {

	private static final Answer NO_SESSION = new Answer.NotSent("there is no session");

	private final int node;

	private final NodeLink link;

	private final ReleaseSender releases;

	private final InstanceIdentity self;

	private final RollCall rollCall;

	private final SessionTimes times;

	private final Sessions all;

	private final SessionListener listener;

	private final RenewalTimer timer;

	private final Ticker ticker;

	private final Entropy entropy;

	private @Nullable Session current;

	/**
	 * The abandoned session whose close the node has yet to confirm. One is enough,
	 * because no grant is restored under its successors until then.
	 */
	private @Nullable Session abandoned;

	/**
	 * The session that the node lost with its data. Votes under it count until its
	 * deadline.
	 */
	private @Nullable Session former;

	/** Whether the engine has shut down, so that no further session is opened. */
	private boolean over;

	/** Whether a renewal is due as soon as the node answers again. */
	private boolean awaitsNode;

	Watchdog(int node, NodeLink link, Sessions.Context context) {
		this.node = node;
		this.link = link;
		this.self = context.self();
		this.rollCall = context.self().rollCall();
		this.times = context.times();
		this.all = context.all();
		this.listener = context.listener();
		this.timer = context.timer();
		this.ticker = context.ticker();
		this.entropy = context.entropy();
		this.releases = new ReleaseSender(link, this.times, this.ticker, this::current);
	}

	// Renewing the session

	/**
	 * Renews the session if it is still needed. The timer calls this at each interval.
	 */
	void wake() {
		if (!this.all.wereUsedLately()) {
			close((answer) -> {
			});
		}
		else if (this.current == null) {
			open();
		}
		else {
			renew(this.current);
		}
	}

	/** Renews the session now, if there is one. */
	void renew() {
		if (this.current != null) {
			renew(this.current);
		}
	}

	private void renew(Session session) {
		this.listener.renewing(this.node);
		renew(session, this.times.leaseMillis(), (answer) -> {
		});
	}

	private void renew(Session session, long millis, Consumer<Answer> reply) {
		Asked asked = ask();
		this.link.send(new Operation.Renew(session.id(), millis), new Consumer<>() {

			private boolean repeated;

			@Override
			public void accept(Answer answer) {
				if (answer instanceof Answer.Missing && !session.isEnded()) {
					missed(answer);
				}
				else if (!session.isEnded() && millis == Watchdog.this.times.leaseMillis()) {
					renewed(session, answer, asked);
				}
				reply.accept(answer);
			}

			/**
			 * Schedules an early renewal, unless the node is needed and its answer is
			 * only overdue. Another renewal would then just wait in line and add load.
			 */
			private void missed(Answer answer) {
				if (!this.repeated && (ReleaseSender.hasFailed(answer) || !Watchdog.this.link.isNeeded())) {
					this.repeated = true;
					Watchdog.this.listener.notRenewed(Watchdog.this.node);
					tryAgain();
					renewWhenNodeAnswers(session, answer);
				}
			}

		});
	}

	private void renewed(Session session, Answer answer, Asked asked) {
		if (answer instanceof Answer.Ok) {
			closeAbandoned();
			confirm(session, deadline(session, asked));
		}
		else if (answer instanceof Answer.Quarantined) {
			restarted(session);
		}
		else {
			gone(session);
		}
	}

	/**
	 * Repeats a missed renewal as soon as the node answers anything. The node grants
	 * locks again from then on, and they would have the old deadline until the next try.
	 */
	private void renewWhenNodeAnswers(Session session, Answer missed) {
		if (this.awaitsNode || missed instanceof Answer.Failed || missed instanceof Answer.NotSent) {
			return;
		}
		this.awaitsNode = true;
		Moment deadline = session.deadline();
		this.link.retry(missed, this.times.lease().toNanos(), () -> {
			this.awaitsNode = false;
			if (!this.over && !session.isEnded() && Objects.equals(session.deadline(), deadline)) {
				renew(session);
			}
		});
	}

	private void tryAgain() {
		if (!this.over) {
			this.timer.wakeAfter(Math.min(this.times.retryNanos(), trustNanos() / 12), this);
		}
	}

	private Asked ask() {
		return new Asked(Moment.now(this.ticker), this.rollCall.epoch(this.node));
	}

	/**
	 * Returns the deadline of a session that the node has just confirmed. If the roll
	 * call shortens it, the next renewal is brought forward.
	 */
	private Moment deadline(Session session, Asked asked) {
		session.confirmIn(asked.epoch());
		Moment full = this.times.deadline(asked.at());
		if (!session.id().isInRollCall()) {
			return full;
		}
		Moment deadline = full.orEarlier(this.rollCall.trustedUntil(this.node, asked.at(), asked.epoch()));
		Moment before = session.deadline();
		boolean isLater = before == null || deadline.nanos() - before.nanos() > 0;
		if (isLater) {
			// A newcomer's request stays short, even if the answer comes after the
			// instance has become known
			session.setShortened(deadline.nanos() != full.nanos()
					&& deadline.nanos() - asked.at().nanos() <= this.rollCall.shortNanos());
		}
		long left = deadline.nanos() - this.ticker.nanos();
		if (left > 0 && deadline.nanos() != full.nanos() && isLater) {
			this.timer.wakeWithin(left / 2, this);
		}
		return deadline;
	}

	/** Moves the deadline forward. An answer that arrives out of order is ignored. */
	private void confirm(Session session, Moment deadline) {
		Moment before = session.deadline();
		if (before == null || deadline.nanos() - before.nanos() > 0) {
			session.confirmUntil(deadline);
			this.listener.renewed(this.node,
					(before != null) ? Math.max(0, before.remainingNanos(this.ticker)) : this.times.lease().toNanos());
		}
	}

	/** Returns the regular time until the next {@link #wake()}. */
	long intervalNanos() {
		return Math.min(this.times.renewNanos(this.link.longestElection(), this.entropy), trustNanos() / 3);
	}

	/** Returns how long the roll call lets a confirmation count. */
	private long trustNanos() {
		boolean isInRollCall = (this.current != null) ? this.current.id().isInRollCall()
				: this.rollCall.takesPart(this.node);
		return isInRollCall ? this.rollCall.trustNanos(this.node) : Long.MAX_VALUE;
	}

	// Opening, replacing and closing the session

	@Nullable Session current() {
		return this.current;
	}

	/** See {@link Sessions#forRepair}. */
	@Nullable Session forRepair() {
		return (this.current != null && this.current.isConfirmed() && this.abandoned == null) ? this.current : null;
	}

	@Nullable Session former() {
		return this.former;
	}

	/**
	 * Returns whether a lease still counts a vote under the former session. Only the
	 * monotonic clock can end that, because the wall clock may be set back.
	 */
	boolean countsFormerVote() {
		Moment deadline = (this.former != null) ? this.former.deadline() : null;
		return deadline != null && deadline.nanos() - this.ticker.nanos() > 0 && this.listener.hasFormerVote(this.node);
	}

	/**
	 * Returns the session under which to ask for a grant. If there is no valid session,
	 * opens a new session with an operation that goes ahead of the request.
	 */
	Session use() {
		Session session = this.current;
		if (session != null && session.deadline() != null && !session.deadline().isAhead(this.ticker)) {
			abandon(session);
		}
		return open();
	}

	/** Replaces a session that the node no longer knows. Its votes stop counting. */
	void gone(Session session) {
		if (session == this.current) {
			finish(session);
			this.listener.forgotten(this.node);
			this.listener.ended(this.node);
			if (this.all.areUsed()) {
				open();
			}
		}
	}

	/**
	 * Replaces a session that the node has lost with its data. Its votes count until its
	 * deadline, because the node is in quarantine.
	 */
	void restarted(Session session) {
		if (session == this.current) {
			finish(session);
			boolean again = countsFormerVote();
			if (!again) {
				this.former = session;
			}
			this.listener.restarted(this.node, again);
			if (this.all.areUsed()) {
				open();
			}
		}
	}

	/**
	 * Releases a grant, and repeats the release until the node confirms it or the session
	 * ends.
	 * @param first receives the answer to the first try
	 */
	void release(Session session, long lease, String name, Consumer<Answer> first) {
		if (session.isEnded()) {
			first.accept(NO_SESSION);
			return;
		}
		this.releases.release(session, new Operation.Release(session.id(), lease, name), first);
	}

	/**
	 * Ends the session, also on the node, which ends all grants under it.
	 * @param first receives the answer to the first try
	 */
	void close(Consumer<Answer> first) {
		this.timer.forget(this);
		Session session = this.current;
		if (session == null) {
			first.accept(NO_SESSION);
			return;
		}
		finish(session);
		this.releases.close(session, first);
	}

	/**
	 * Closes the session for good. An attempt that is still under way must not open
	 * another session, because nobody would close it.
	 * @param first receives the answer to the first try
	 */
	void end(Consumer<Answer> first) {
		this.over = true;
		close(first);
	}

	/**
	 * Renews the session a last time, lets it expire, and opens no further session.
	 * @param neededNanos for how long the session must last, at most one lease time
	 */
	void letExpire(long neededNanos, Consumer<Answer> reply) {
		this.over = true;
		this.timer.forget(this);
		Session session = this.current;
		if (session == null) {
			reply.accept(NO_SESSION);
			return;
		}
		renew(session, this.times.lastMillis(neededNanos), reply);
	}

	/**
	 * Returns the current session, and opens it if there is none. A second session must
	 * not be opened beside it: only one is renewed, so the grants under the other session
	 * would be counted although they expire.
	 */
	private Session open() {
		if (this.current != null) {
			return this.current;
		}
		String prefix = this.rollCall.takesPart(this.node) ? SessionId.IN_ROLL_CALL : "";
		Session session = new Session(new SessionId(prefix + this.entropy.id()));
		if (this.over) {
			session.end();
			return session;
		}
		this.current = session;
		this.timer.wakeAfter(intervalNanos(), this);
		this.listener.opening(this.node);
		Asked asked = ask();
		this.link.send(
				new Operation.Open(session.id(), this.times.leaseMillis(), this.self.id(), this.self.replyChannel()),
				(answer) -> opened(session, answer, asked));
		return session;
	}

	private void opened(Session session, Answer answer, Asked asked) {
		if (session.isEnded() || answer instanceof Answer.Overdue) {
			return;
		}
		if (answer instanceof Answer.Ok) {
			session.confirmUntil(deadline(session, asked));
			closeAbandoned();
			this.listener.opened(this.node);
		}
		else {
			// The node may or may not have this session, so drop it. If it expired
			// unnoticed, opening the same id again would revive its grants.
			finish(session);
			if (!(answer instanceof Answer.NotSent)) {
				this.releases.close(session);
			}
			this.listener.ended(this.node);
			tryAgain();
		}
	}

	/** Gives up a session whose deadline has passed. */
	private void abandon(Session session) {
		finish(session);
		if (this.abandoned == null) {
			this.abandoned = session;
		}
		this.releases.close(session, (answer) -> closed(session, answer));
		this.listener.ended(this.node);
	}

	/**
	 * Asks a node that has just answered to close the abandoned session. Time does not
	 * prove that it has expired, because late renewals may have kept it alive.
	 */
	private void closeAbandoned() {
		Session session = this.abandoned;
		if (session != null) {
			this.link.send(new Operation.Close(session.id()), (answer) -> closed(session, answer));
		}
	}

	private void closed(Session session, Answer answer) {
		if (session == this.abandoned && !(answer instanceof Answer.Missing)) {
			this.abandoned = null;
			this.listener.closed(this.node);
		}
	}

	private void finish(Session session) {
		session.end();
		this.current = null;
	}

	/** When a request was sent, and in which epoch of the roll call. */
	private record Asked(Moment at, long epoch) {
	}

}
