package io.quorumlock.quorum.session;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * Releases grants and closes sessions on one node, and repeats such a request if it
 * fails. The lock would otherwise stay taken for as long as the session is renewed. Only
 * the engine thread uses this class.
 */
final class ReleaseSender {

	private final NodeLink link;

	private final SessionTimes times;

	private final Ticker ticker;

	private final Supplier<@Nullable Session> current;

	private final ReleaseBackoff backoff = new ReleaseBackoff();

	/** Whether a repetition of the failed releases is scheduled. */
	private boolean retrying;

	/**
	 * Creates a sender.
	 * @param current supplies the session that is being renewed, if there is one
	 */
	ReleaseSender(NodeLink link, SessionTimes times, Ticker ticker, Supplier<@Nullable Session> current) {
		this.link = link;
		this.times = times;
		this.ticker = ticker;
		this.current = current;
	}

	/**
	 * Sends a release, and repeats it until the node confirms it or the session ends.
	 * @param first receives the answer to the first try
	 */
	void release(Session session, Operation.Release release, Consumer<Answer> first) {
		this.link.send(release, (answer) -> {
			if (!(answer instanceof Answer.Missing)) {
				session.owed().remove(release);
			}
			else if (hasFailed(answer) && !session.isEnded()) {
				session.owed().add(release);
				if (!this.retrying) {
					this.retrying = true;
					long longest = this.times.retryNanos();
					long pause = (answer instanceof Answer.Failed) ? this.backoff.next(this.ticker.nanos(), longest)
							: longest;
					this.link.retry(answer, pause, this::repeatReleases);
				}
			}
			first.accept(answer);
		});
	}

	private void repeatReleases() {
		this.retrying = false;
		Session session = this.current.get();
		if (session != null) {
			List<Operation.Release> owed = List.copyOf(session.owed());
			session.owed().clear();
			owed.forEach((release) -> release(session, release, (answer) -> {
			}));
		}
	}

	void close(Session session) {
		close(session, (answer) -> {
		});
	}

	/**
	 * Sends the close of a session, and repeats it until the session has surely expired
	 * anyway.
	 * @param first receives the answer to the first try
	 */
	void close(Session session, Consumer<Answer> first) {
		close(session, this.ticker.nanos() + this.times.surelyOverNanos(), first);
	}

	private void close(Session session, long over, Consumer<Answer> reply) {
		this.link.send(new Operation.Close(session.id()), (answer) -> {
			reply.accept(answer);
			if (hasFailed(answer) && this.ticker.nanos() - over < 0) {
				this.link.retry(answer, this.times.retryNanos(), () -> close(session, over, (again) -> {
				}));
			}
		});
	}

	/** Returns whether an operation must be sent again. An overdue operation need not. */
	static boolean hasFailed(Answer answer) {
		return answer instanceof Answer.Missing && !(answer instanceof Answer.Overdue);
	}

}
