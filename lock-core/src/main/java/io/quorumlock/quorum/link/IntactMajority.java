package io.quorumlock.quorum.link;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.quorumlock.node.Answer;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Asks further nodes until a majority of {@linkplain IntactNodes intact nodes} has
 * answered. It follows a request whose quorum includes a node that has lost data.
 * <p>
 * If an intact node does not answer, that is a second fault. The wait then ends when the
 * node has been absent for the store timeout, so it delays callers only once in each
 * outage. A new loss renews the wait, because the absent node may have come back a moment
 * before, which this instance has not noticed yet. Only the engine thread uses this
 * class.
 */
public final class IntactMajority {

	private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	private final VotingNodes nodes;

	private final Question question;

	private final Runnable done;

	private final long startedAt;

	/** The {@linkplain IntactNodes#version() version} in which each node was asked. */
	private final long[] askedIn;

	/** The nodes that have answered, as a bit set. */
	private int answered;

	/** The nodes whose answers are expected, as a bit set. */
	private int open;

	/** The nodes that have refused to answer, as a bit set. */
	private int unable;

	private Timers.@Nullable Timer timer;

	private boolean isOver;

	/**
	 * Creates the wait without starting it.
	 * @param answered the nodes that have already answered, as a bit set
	 * @param askedIn the version in which these nodes were asked
	 * @param done runs when enough nodes have answered, or no further one will
	 */
	public IntactMajority(VotingNodes nodes, int answered, long askedIn, Question question, Runnable done) {
		this.nodes = nodes;
		this.question = question;
		this.done = done;
		this.startedAt = nodes.thread().nanos();
		this.answered = answered;
		this.askedIn = new long[nodes.size()];
		Arrays.fill(this.askedIn, askedIn);
	}

	/** Asks the nodes that are missing. The wait may end within this call. */
	public void start() {
		if (endIfPossible()) {
			return;
		}
		long pause = Math.min(PAUSE_NANOS, leftNanos());
		for (int node = 0; node < this.nodes.size(); node++) {
			if (isAwaited(node)) {
				pause = Math.min(pause, patienceNanos(node));
				ask(node);
			}
		}
		this.timer = this.nodes.thread().schedule(pause, () -> {
			// Another instance may have finished the copying
			this.nodes.intact().readAgain();
			start();
		});
	}

	/** Ends the wait without a result. */
	public void cancel() {
		this.isOver = true;
		if (this.timer != null) {
			this.timer.cancel();
		}
	}

	private void ask(int node) {
		if ((this.open & 1 << node) != 0) {
			return;
		}
		this.open |= 1 << node;
		long version = this.nodes.intact().version();
		this.question.ask(node, (answer) -> {
			if (this.isOver || answer instanceof Answer.Overdue) {
				return;
			}
			this.open &= ~(1 << node);
			if (answer instanceof Answer.Failed || answer instanceof Answer.Quarantined) {
				this.unable |= 1 << node;
			}
			else if (!(answer instanceof Answer.Missing)) {
				this.answered |= 1 << node;
				this.askedIn[node] = version;
			}
			endIfPossible();
		});
	}

	private boolean endIfPossible() {
		int count = (int) IntStream.range(0, this.nodes.size()).filter(this::counts).count();
		if (this.nodes.intact().isMajority(count) || leftNanos() <= 0
				|| IntStream.range(0, this.nodes.size()).noneMatch(this::isAwaited)) {
			cancel();
			this.done.run();
		}
		return this.isOver;
	}

	private boolean counts(int node) {
		return (this.answered & 1 << node) != 0 && this.nodes.intact().counts(node, this.askedIn[node]);
	}

	private boolean isAwaited(int node) {
		return !counts(node) && !this.nodes.intact().hasLostData(node) && (this.unable & 1 << node) == 0
				&& patienceNanos(node) > 0;
	}

	private long patienceNanos(int node) {
		return Math.max(this.nodes.answerTimeoutNanos() - this.nodes.link(node).condition().absentNanos(),
				longestWaitNanos() - this.nodes.guard().nanosSinceLoss());
	}

	private long leftNanos() {
		return longestWaitNanos() - (this.nodes.thread().nanos() - this.startedAt);
	}

	/**
	 * After a loss, the {@link AbsenceCheck} has an absent node try a new connection. The
	 * node then has the store timeout to answer on it.
	 */
	private long longestWaitNanos() {
		return this.nodes.answerTimeoutNanos() + VotingNodes.RETURN_NANOS;
	}

	/** Sends the request, and keeps what the nodes answer. */
	@FunctionalInterface
	public interface Question {

		/** Asks one node, and passes each outcome on as {@link NodeLink#send} does. */
		void ask(int node, Consumer<Answer> reply);

	}

}
