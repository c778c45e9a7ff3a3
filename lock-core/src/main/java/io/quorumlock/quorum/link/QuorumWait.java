package io.quorumlock.quorum.link;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long a request to several nodes waits for the slow nodes. An overdue node
 * is reported as {@link Answer.Unanswered} as soon as the outcome no longer depends on
 * it. That is the case when a quorum of other nodes has answered, or when no quorum can
 * answer any more. Otherwise the request waits for the node, at most for the store
 * timeout. Only the engine thread uses this class.
 */
public final class QuorumWait {

	private final VotingNodes nodes;

	private final long answerTimeoutNanos;

	private final long startedAt;

	/** How many operations each node has yet to answer. */
	private final int[] open;

	/** The nodes that were asked, as a bit set. */
	private int asked;

	/** The nodes whose answer is useless or will never come, as a bit set. */
	private int failed;

	/** The operations whose answers are overdue, or {@code null} if there are none. */
	private @Nullable List<Relay> overdue;

	private Timers.@Nullable Timer timer;

	QuorumWait(VotingNodes nodes, long answerTimeoutNanos) {
		this.nodes = nodes;
		this.answerTimeoutNanos = answerTimeoutNanos;
		this.startedAt = nodes.thread().nanos();
		this.open = new int[nodes.size()];
	}

	/**
	 * Sends an operation as a part of this request.
	 * @param reply called once, with the answer or with the reason why there is none
	 */
	public void send(int node, Operation operation, Consumer<Answer> reply) {
		this.nodes.link(node).send(operation, expect(node, reply));
	}

	/**
	 * Expects the answer to an operation that the caller sends itself.
	 * @param reply called once, with the answer or with the reason why there is none
	 * @return the consumer that the caller must pass to the link
	 */
	public Consumer<Answer> expect(int node, Consumer<Answer> reply) {
		this.asked |= 1 << node;
		this.open[node]++;
		return new Relay(node, reply);
	}

	private void await(Relay relay) {
		if (this.overdue == null) {
			this.overdue = new ArrayList<>();
		}
		this.overdue.add(relay);
	}

	private void decide() {
		if (this.overdue == null) {
			return;
		}
		this.overdue.removeIf((relay) -> relay.done);
		long left = this.answerTimeoutNanos - (this.nodes.thread().nanos() - this.startedAt);
		if (this.overdue.isEmpty() || !dependsOnSlowNodes() || (left <= 0 && this.timer == null)) {
			giveUp();
		}
		else if (this.timer == null) {
			this.timer = this.nodes.thread().schedule(left, this::giveUp);
		}
	}

	private boolean dependsOnSlowNodes() {
		int answered = 0;
		int awaited = 0;
		for (int node = 0; node < this.open.length; node++) {
			if ((this.asked & ~this.failed & 1 << node) != 0) {
				answered += (this.open[node] == 0) ? 1 : 0;
				awaited += (this.open[node] > 0 && !this.nodes.link(node).isDown()) ? 1 : 0;
			}
		}
		return answered < this.nodes.quorum() && answered + awaited >= this.nodes.quorum();
	}

	private void giveUp() {
		if (this.timer != null) {
			this.timer.cancel();
			this.timer = null;
		}
		List<Relay> late = this.overdue;
		this.overdue = null;
		if (late != null) {
			late.forEach(Relay::giveUp);
		}
	}

	/** Forwards the final outcome of one operation, and holds back "overdue" notices. */
	private final class Relay implements Consumer<Answer> {

		private final int node;

		private final Consumer<Answer> reply;

		private Answer.@Nullable Overdue notice;

		private boolean done;

		Relay(int node, Consumer<Answer> reply) {
			this.node = node;
			this.reply = reply;
		}

		@Override
		public void accept(Answer answer) {
			if (this.done) {
				return;
			}
			if (answer instanceof Answer.Overdue late) {
				if (this.notice == null) {
					await(this);
				}
				this.notice = late;
			}
			else {
				finish(answer);
			}
			decide();
		}

		void giveUp() {
			if (!this.done && this.notice != null) {
				finish(new Answer.Unanswered(this.notice.reason()));
			}
		}

		private void finish(Answer answer) {
			this.done = true;
			QuorumWait.this.open[this.node]--;
			if (answer instanceof Answer.Missing || answer instanceof Answer.Quarantined
					|| answer instanceof Answer.NotOwner) {
				QuorumWait.this.failed |= 1 << this.node;
			}
			this.reply.accept(answer);
		}

	}

}
