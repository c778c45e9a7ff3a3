package io.quorumlock.node.connection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import io.quorumlock.testing.ManualTimers;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NodeLog}, on virtual time.
 */
class NodeLogTests {

	private static final String LOGGER = NodeLogTests.class.getName();

	private static final Operation ESSENTIAL = new Operation.QueryStatus(0);

	private static final Answer FULL = new Answer.Failed("refused: OOM");

	private static final Answer VOTING = new Answer.VotingStatus(1, 1, 0, 0, QuarantineCause.NEW);

	private final ManualTimers timers = new ManualTimers();

	private final NodeLog log = new NodeLog("one", LoggerFactory.getLogger(LOGGER), this.timers);

	private final RecordedLog lines = new RecordedLog(LOGGER);

	@AfterEach
	void close() {
		this.lines.close();
	}

	@Test
	void nodeOfAQuorumIsNotCalledTheStore() {
		this.log.joinQuorum(() -> "Locks still work");
		this.log.disconnected(NodeProblem.unreachable("connection lost"));
		this.log.connected(true);
		assertThat(this.lines.lines()).containsExactly(
				"WARN The lock node 'one' is unavailable: connection lost. Check that it is running and reachable. "
						+ "Locks still work. This instance keeps trying to connect",
				"INFO Connected to the lock node 'one'");
	}

	@Test
	void serverThatIsLeftOutBecauseOfTheListsIsNotSaidToBeDown() {
		this.log.disconnected(NodeProblem.unreachable(NodeProblem.LISTS_DIFFER + ": correct lock.nodes"));
		assertThat(this.lines.warnings()).singleElement().asString().doesNotContain("Check that it is running");
	}

	@Test
	void serverThatRefusesAndGrantsInTurnIsOneIncident() {
		for (int i = 0; i < 60; i++) {
			answer(ESSENTIAL, FULL);
			this.timers.advance(Duration.ofSeconds(1));
			answer(ESSENTIAL, VOTING);
		}
		assertThat(this.log.isRefusing()).isTrue();
		assertThat(this.lines.lines()).containsExactly("WARN The lock store 'one' is connected, but cannot grant "
				+ "locks: refused: OOM. Calls that need a lock fail until that is corrected");
	}

	@Test
	void endOfTheRefusalsIsLoggedAndTheirReturnIsANewIncident() {
		answer(ESSENTIAL, FULL);
		this.timers.advance(Duration.ofSeconds(11));
		assertThat(this.log.isRefusing()).as("silence proves no repair").isTrue();
		answer(ESSENTIAL, VOTING);
		assertThat(this.log.isRefusing()).isFalse();
		answer(ESSENTIAL, VOTING);
		answer(ESSENTIAL, FULL);
		assertThat(this.lines.lines()).extracting((line) -> line.substring(0, 4))
			.containsExactly("WARN", "INFO", "WARN");
	}

	@Test
	void refusingNodeIsAskedUntilItIsRepairedAlsoOnANewConnection() {
		List<Answer> answers = new ArrayList<>(List.of(FULL, FULL, FULL, VOTING, VOTING, VOTING));
		this.log.whileRefusing(() -> answer(ESSENTIAL, answers.remove(0)));
		answer(ESSENTIAL, FULL);
		this.log.connected(true);
		assertThat(this.log.isRefusing()).isTrue();
		this.timers.advance(Duration.ofSeconds(16));
		assertThat(this.log.isRefusing()).isTrue();
		this.timers.advance(Duration.ofMinutes(1));
		assertThat(this.log.isRefusing()).isFalse();
		assertThat(answers).as("the answers for which nobody has asked").hasSize(1);
	}

	@Test
	void failureOfAnotherOperationIsLeftToItsSender() {
		answer(new Operation.QueryOwner("orders"), FULL);
		assertThat(this.lines.lines()).isEmpty();
	}

	private void answer(Operation operation, Answer answer) {
		this.log.answered(List.of(operation), new BatchResult.Answered(List.of(answer)));
	}

}
