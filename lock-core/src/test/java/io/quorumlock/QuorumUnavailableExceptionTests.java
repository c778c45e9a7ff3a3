package io.quorumlock;

import java.time.Duration;
import java.util.List;

import io.quorumlock.NodeVote.Vote;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link QuorumUnavailableException}.
 */
class QuorumUnavailableExceptionTests {

	@Test
	void messageNamesThePropertyForTestsOnceIfNodesAreQuarantined() {
		NodeVote restarted = new NodeVote("a", Vote.QUARANTINED, "votes in 25 s");
		assertThat(message(restarted, restarted)).containsOnlyOnce("set lock.restart-guard=0");
		assertThat(message(new NodeVote("a", Vote.UNREACHABLE, ""))).doesNotContain("restart-guard");
	}

	@Test
	void singleStoreIsNamedWithoutVotesOrNodes() {
		assertThat(message(new NodeVote("database", Vote.UNREACHABLE, "no answer in time")))
			.startsWith("Lock 'orders' could not be acquired within 0 ms, because the store 'database' did not "
					+ "answer: no answer in time. The store may be down, cut off or overloaded, or in a database a "
					+ "table for locks may be locked");
		for (Vote vote : Vote.values()) {
			assertThat(message(new NodeVote("database", vote, ""))).contains("the store 'database'")
				.doesNotContain("vote", "node");
		}
	}

	@Test
	void enoughVotesAreCalledLate() {
		NodeVote pending = new NodeVote("a", Vote.PENDING, "");
		assertThat(message(pending, new NodeVote("b", Vote.GRANTED, "")))
			.contains("the votes came too late", "[a=PENDING, b=GRANTED]")
			.doesNotContain("too few", "did not vote");
		assertThat(message(pending, pending)).contains("too few servers").doesNotContain("too late");
	}

	private static String message(NodeVote... votes) {
		return new QuorumUnavailableException(LockName.of("orders"), Duration.ZERO, 1, List.of(votes)).getMessage();
	}

}
