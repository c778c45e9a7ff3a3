package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

import io.quorumlock.LockName;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.acquire.FreeLockFinder.FreeLock;
import io.quorumlock.quorum.link.CombinedAnswer;
import io.quorumlock.quorum.link.NodeResultCollector;
import io.quorumlock.quorum.link.QuorumWait;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.status.HolderOrWaiter;
import org.jspecify.annotations.Nullable;

/**
 * Asks all nodes in one round trip which of several locks are free, without changing
 * anything. The result is only a hint, because another instance may take a lock at any
 * moment. Only the engine thread uses this class.
 */
final class FreeLockQuery {

	private final VotingNodes nodes;

	private final List<Candidate> candidates = new ArrayList<>();

	FreeLockQuery(VotingNodes nodes, QuorumSettings settings, List<LockName> locks) {
		this.nodes = nodes;
		for (LockName lock : locks) {
			List<String> names = settings.fullNames(lock);
			this.candidates.add(new Candidate(names, new Answer[nodes.size()][names.size()]));
		}
	}

	/**
	 * Sends the query, and later calls exactly one of the consumers.
	 * @param found receives the locks that are free on a quorum of nodes
	 * @param failed receives the refusal if too few nodes vote
	 */
	void start(Consumer<List<FreeLock>> found, Consumer<AcquireResult> failed) {
		NodeResultCollector<Answer> poll = new NodeResultCollector<>(this.nodes.size(), this::isDecided, (answers) -> {
			if (voting(answers) >= this.nodes.quorum()) {
				found.accept(free());
			}
			else {
				failed.accept(MajorityVote.ofQuery(this.nodes, answers).refusal(Duration.ZERO));
			}
		});
		QuorumWait wait = this.nodes.quorumWait();
		for (int node = 0; node < this.nodes.size(); node++) {
			ask(node, wait, poll);
		}
	}

	private void ask(int node, QuorumWait wait, NodeResultCollector<Answer> poll) {
		int names = this.candidates.stream().mapToInt((candidate) -> candidate.names.size()).sum();
		CombinedAnswer whole = new CombinedAnswer(names, (answer, ignored) -> {
			this.nodes.guard().noteQuarantine(node, answer);
			poll.add(node, answer);
		});
		int position = 0;
		for (Candidate candidate : this.candidates) {
			for (int i = 0; i < candidate.names.size(); i++) {
				int name = i;
				Consumer<Answer> reply = whole.reply(position++);
				wait.send(node, new Operation.QueryOwner(candidate.names.get(i)), (answer) -> {
					candidate.answers[node][name] = answer;
					reply.accept(answer);
				});
			}
		}
	}

	/** Returns whether the missing answers can no longer change the result. */
	private boolean isDecided(List<@Nullable Answer> answers) {
		int quorum = this.nodes.quorum();
		long pending = answers.stream().filter(Objects::isNull).count();
		if (voting(answers) < quorum) {
			return voting(answers) + pending < quorum;
		}
		return this.candidates.stream()
			.mapToInt(Candidate::freeNodes)
			.allMatch((free) -> free >= quorum || free + pending < quorum);
	}

	private static long voting(List<@Nullable Answer> answers) {
		return answers.stream().filter((each) -> each instanceof Answer.Free || each instanceof Answer.Taken).count();
	}

	private List<FreeLock> free() {
		List<FreeLock> free = new ArrayList<>();
		for (int i = 0; i < this.candidates.size(); i++) {
			Candidate candidate = this.candidates.get(i);
			if (candidate.freeNodes() >= this.nodes.quorum()) {
				free.add(new FreeLock(i, candidate.highestToken()));
			}
		}
		return free;
	}

	/**
	 * Returns the holder that a quorum of nodes names for the first key of a lock, or
	 * {@code null}.
	 */
	@Nullable HolderOrWaiter holder(int index) {
		List<@Nullable Answer> answers = new ArrayList<>();
		for (@Nullable
		Answer[] ofNode : this.candidates.get(index).answers) {
			answers.add(ofNode[0]);
		}
		return MajorityVote.ofQuery(this.nodes, answers).holder();
	}

	/** A lock that is asked about, with the answers so far by node and by name. */
	private static final class Candidate {

		private final List<String> names;

		private final @Nullable Answer[][] answers;

		Candidate(List<String> names, @Nullable Answer[][] answers) {
			this.names = names;
			this.answers = answers;
		}

		/** Returns the number of nodes on which all names of the lock are free. */
		int freeNodes() {
			int nodes = 0;
			for (@Nullable
			Answer[] ofNode : this.answers) {
				boolean free = true;
				for (Answer answer : ofNode) {
					free &= answer instanceof Answer.Free;
				}
				nodes += free ? 1 : 0;
			}
			return nodes;
		}

		long highestToken() {
			long highestToken = 0;
			for (@Nullable
			Answer[] ofNode : this.answers) {
				for (Answer answer : ofNode) {
					if (answer instanceof Answer.Free free && MajorityVote.isCredible(free.highestToken())) {
						highestToken = Math.max(highestToken, free.highestToken());
					}
				}
			}
			return highestToken;
		}

	}

}
