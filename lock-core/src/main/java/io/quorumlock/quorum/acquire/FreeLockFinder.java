package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;

import io.quorumlock.LockName;
import io.quorumlock.NodeVote;
import io.quorumlock.NodeVote.Vote;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.status.HolderOrWaiter;
import io.quorumlock.time.Entropy;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which of several interchangeable locks are free, such as the permits of one
 * lock. Only the engine thread uses this class.
 */
public final class FreeLockFinder {

	private final VotingNodes nodes;

	private final QuorumSettings settings;

	private final Entropy entropy;

	FreeLockFinder(VotingNodes nodes, QuorumSettings settings, Entropy entropy) {
		this.nodes = nodes;
		this.settings = settings;
		this.entropy = entropy;
	}

	/**
	 * Asks the nodes in one round trip, and then calls exactly one of the consumers.
	 * @param found receives the locks that are free on a quorum of nodes. Their order is
	 * random, so that instances that search at the same time seldom try the same lock
	 * @param failed receives the refusal if too few nodes vote
	 */
	public void find(List<LockName> locks, Consumer<List<FreeLock>> found, Consumer<AcquireResult> failed) {
		survey(locks, (survey) -> found.accept(survey.free()), failed);
	}

	/**
	 * Asks the nodes as {@link #find} does, and also reports who holds the other locks.
	 */
	public void survey(List<LockName> locks, Consumer<Survey> found, Consumer<AcquireResult> failed) {
		FreeLockQuery query = new FreeLockQuery(this.nodes, this.settings, locks);
		query.start((free) -> found.accept(new Survey(shuffle(free), query::holder)), failed);
	}

	private List<FreeLock> shuffle(List<FreeLock> locks) {
		List<FreeLock> shuffled = new ArrayList<>();
		for (FreeLock lock : locks) {
			shuffled.add((int) (this.entropy.fraction() * (shuffled.size() + 1)), lock);
		}
		return shuffled;
	}

	/**
	 * Returns the refusal for a caller whose time runs out before its search has ended.
	 */
	public AcquireResult timedOut() {
		return unavailable(Vote.UNREACHABLE, "no answer in time");
	}

	/** Returns the refusal for a caller whose time runs out before any node is asked. */
	public AcquireResult notAsked(String reason) {
		return unavailable(Vote.NOT_ASKED, reason);
	}

	private AcquireResult unavailable(Vote vote, String detail) {
		return new AcquireResult.Unavailable(Duration.ZERO,
				this.nodes.links().stream().map((link) -> new NodeVote(link.name(), vote, detail)).toList());
	}

	/**
	 * What the nodes have said about several locks.
	 *
	 * @param free the locks that are free on a quorum of nodes, in random order
	 * @param holders returns the holder that a quorum names for the lock at an index, or
	 * {@code null}
	 */
	public record Survey(List<FreeLock> free, IntFunction<@Nullable HolderOrWaiter> holders) {

		/** Returns whether the lock at an index is free on a quorum of nodes. */
		public boolean isFree(int index) {
			return this.free.stream().anyMatch((lock) -> lock.index() == index);
		}

	}

	/**
	 * A lock that was found free.
	 *
	 * @param index the lock's position in the list that was passed to {@code find}
	 * @param highestToken the token that a request for the lock must exceed
	 */
	public record FreeLock(int index, long highestToken) {
	}

}
