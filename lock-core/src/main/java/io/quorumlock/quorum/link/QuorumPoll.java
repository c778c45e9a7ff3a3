package io.quorumlock.quorum.link;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

import io.quorumlock.node.Answer;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Asks all nodes to save or to read a value, until a quorum has confirmed that or the
 * store timeout is over. It waits for slow nodes as a {@link QuorumWait} does. If there
 * are several nodes and too few of them confirm, it also asks the others again, because
 * they may be healthy and only lack a grant or a connection. Only the engine thread uses
 * this class.
 */
public final class QuorumPoll {

	private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

	private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private final VotingNodes nodes;

	private final Question question;

	private final Predicate<List<@Nullable Answer>> enough;

	private final Consumer<List<@Nullable Answer>> done;

	private final long startedAt;

	/** The last outcome of each node, or {@code null} while its first one is in time. */
	private final List<@Nullable Answer> answers;

	/** The nodes whose answers are expected, as a bit set. */
	private int open;

	/** The nodes that have been asked again since the last pause, as a bit set. */
	private int repeated;

	private long pauseNanos = FIRST_PAUSE_NANOS;

	private Timers.@Nullable Timer timer;

	private boolean isAsking;

	private boolean isOver;

	/**
	 * Creates the poll without starting it.
	 * @param enough tells whether the nodes that are still in time need not be awaited
	 * @param done receives the last outcome of each node, whether or not a quorum has
	 * confirmed
	 */
	public QuorumPoll(VotingNodes nodes, Question question, Predicate<List<@Nullable Answer>> enough,
			Consumer<List<@Nullable Answer>> done) {
		this.nodes = nodes;
		this.question = question;
		this.enough = enough;
		this.done = done;
		this.startedAt = nodes.thread().nanos();
		this.answers = new ArrayList<>(Collections.nCopies(nodes.size(), null));
	}

	/** Returns whether an answer says that a node has saved or read the value. */
	public static boolean isConfirmation(@Nullable Answer answer) {
		return answer instanceof Answer.Ok || answer instanceof Answer.Saved;
	}

	/** Asks all nodes. */
	public void start() {
		for (int node = 0; node < this.nodes.size(); node++) {
			ask(node, false);
		}
		review();
	}

	private void ask(int node, boolean isRepeated) {
		this.open |= 1 << node;
		this.isAsking = true;
		this.question.ask(node, isRepeated, (answer) -> {
			if (!this.isOver && !hasConfirmed(node)) {
				this.answers.set(node, answer);
				this.open &= (answer instanceof Answer.Overdue) ? ~0 : ~(1 << node);
				if (!this.isAsking) {
					review();
				}
			}
		});
		this.isAsking = false;
	}

	private void review() {
		boolean isInTime = this.answers.contains(null);
		if (this.enough.test(this.answers)
				|| (!isInTime && (isQuorum(this::hasConfirmed) || !isQuorum(this::mayConfirm) || leftNanos() <= 0))) {
			this.isOver = true;
			if (this.timer != null) {
				this.timer.cancel();
			}
			this.done.accept(this.answers);
		}
		else if (!isQuorum(this::isLikelyToConfirm)) {
			askAgain();
		}
	}

	private void askAgain() {
		for (int node = 0; node < this.nodes.size(); node++) {
			if (((this.open | this.repeated) & 1 << node) == 0 && isRepeatable(node)
					&& this.nodes.link(node).isAvailable()) {
				this.repeated |= 1 << node;
				ask(node, true);
			}
		}
		boolean mayRepeat = this.nodes.size() > 1;
		if (this.timer == null && leftNanos() > 0 && (mayRepeat || !this.answers.contains(null))) {
			this.timer = this.nodes.thread()
				.schedule(mayRepeat ? Math.min(this.pauseNanos, leftNanos()) : leftNanos(), () -> {
					this.timer = null;
					this.repeated = 0;
					this.pauseNanos = Math.min(2 * this.pauseNanos, LONGEST_PAUSE_NANOS);
					review();
				});
		}
	}

	private boolean hasConfirmed(int node) {
		return isConfirmation(this.answers.get(node));
	}

	private boolean isLikelyToConfirm(int node) {
		return hasConfirmed(node) || (this.answers.get(node) == null && this.nodes.link(node).condition().isPrompt());
	}

	private boolean mayConfirm(int node) {
		if ((this.open & 1 << node) != 0) {
			return !this.nodes.link(node).isDown();
		}
		return hasConfirmed(node) || (isRepeatable(node) && this.nodes.hasAnsweredLately(node));
	}

	private boolean isRepeatable(int node) {
		return this.nodes.size() > 1 && !hasConfirmed(node) && !(this.answers.get(node) instanceof Answer.Failed)
				&& this.question.mayRepeat();
	}

	private boolean isQuorum(IntPredicate condition) {
		int count = 0;
		for (int node = 0; node < this.nodes.size(); node++) {
			count += condition.test(node) ? 1 : 0;
		}
		return count >= this.nodes.quorum();
	}

	private long leftNanos() {
		return this.nodes.answerTimeoutNanos() - (this.nodes.thread().nanos() - this.startedAt);
	}

	/** Sends the request. */
	@FunctionalInterface
	public interface Question {

		/**
		 * Asks one node, and passes each outcome on as {@link NodeLink#send} does. It may
		 * also pass on within the call that the node was not asked.
		 */
		void ask(int node, boolean isRepeated, Consumer<Answer> reply);

		/** Returns whether the request may still be sent. */
		default boolean mayRepeat() {
			return true;
		}

	}

}
