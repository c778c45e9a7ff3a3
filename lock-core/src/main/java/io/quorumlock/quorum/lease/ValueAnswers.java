package io.quorumlock.quorum.lease;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.LockName;
import io.quorumlock.NodeVote;
import io.quorumlock.NodeVote.Vote;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.node.Answer;
import io.quorumlock.node.SavedValue;
import io.quorumlock.quorum.link.QuorumPoll;
import io.quorumlock.quorum.link.VotingNodes;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes have answered about a saved value.
 *
 * @param answers the last outcome of each node, or {@code null} if it has none yet
 */
record ValueAnswers(VotingNodes nodes, List<@Nullable Answer> answers) {

	/** Returns the nodes that have saved or read the value, as a bit set. */
	int confirming() {
		int confirming = 0;
		for (int node = 0; node < this.answers.size(); node++) {
			confirming |= QuorumPoll.isConfirmation(this.answers.get(node)) ? 1 << node : 0;
		}
		return confirming;
	}

	boolean isConfirmed() {
		return Integer.bitCount(confirming()) >= this.nodes.quorum();
	}

	/**
	 * Returns whether a quorum has the latest value, so that every later read finds it.
	 */
	boolean isAgreed() {
		List<SavedValue> values = saved().map(Answer.Saved::value).toList();
		SavedValue latest = values.stream().max(Comparator.naturalOrder()).orElse(SavedValue.NONE);
		return latest.exists() && Collections.frequency(values, latest) >= this.nodes.quorum();
	}

	Answer.Saved latest() {
		return saved().max(Comparator.comparing(Answer.Saved::value)).orElseThrow();
	}

	private Stream<Answer.Saved> saved() {
		return this.answers.stream().filter(Answer.Saved.class::isInstance).map(Answer.Saved.class::cast);
	}

	/** Returns the exception for a request that no quorum has confirmed. */
	QuorumUnavailableException failure(LockName lock, long startedAt) {
		return QuorumUnavailableException.ofCheckpoint(lock, Duration.ofNanos(this.nodes.thread().nanos() - startedAt),
				this.nodes.quorum(), IntStream.range(0, this.nodes.size()).mapToObj(this::vote).toList(),
				this.answers.get(0) instanceof Answer.NotSent notSent && notSent.isRefusal());
	}

	private NodeVote vote(int node) {
		String name = this.nodes.name(node);
		Answer answer = this.answers.get(node);
		if (answer instanceof Answer.Failed failed) {
			return new NodeVote(name, Vote.UNABLE, failed.reason());
		}
		if (answer instanceof Answer.NotSent notSent) {
			return new NodeVote(name, Vote.NOT_ASKED, notSent.reason());
		}
		if (answer == null || answer instanceof Answer.Missing) {
			return new NodeVote(name, Vote.UNREACHABLE, "");
		}
		return new NodeVote(name, QuorumPoll.isConfirmation(answer) ? Vote.GRANTED : Vote.REFUSED, "");
	}

}
