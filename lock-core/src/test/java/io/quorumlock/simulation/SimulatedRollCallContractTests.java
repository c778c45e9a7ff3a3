package io.quorumlock.simulation;

import java.time.Duration;
import java.util.List;

import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.testing.FallingGuardContract;
import io.quorumlock.testing.RollCallContract;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The rules for a node as a whole, in virtual time. */
class SimulatedRollCallContractTests {

	private final World world = new World(1);

	private final SimulatedNode node = new SimulatedNode(new SimulatedClock(this.world, 1, 0));

	/** Each step is a second and the guard that is told then, in seconds. */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			0:30 29:3            | 30
			0:30 31:3            | 3
			0:30 20:30 45:3      | 30
			0:30 25:10 31:3      | 10
			0:30 25:10 31:3 40:3 | 10
			0:30 25:10 31:3 42:3 | 3
			0:30 5:10 9:30 41:3  | 3
			0:600 620:30         | 30
			""")
	void guardFallsToTheLongestThatMayStillBeInUse(String steps, long expected) {
		this.node.letVote();
		long guard = 0;
		for (String step : steps.split(" ", -1)) {
			String[] parts = step.split(":", -1);
			this.world.runFor(Duration.ofSeconds(Long.parseLong(parts[0])).toNanos() - this.world.now());
			guard = tell(Participation.TAKES_PART, Long.parseLong(parts[1]));
		}
		assertThat(guard).isEqualTo(expected);
	}

	@Test
	void sessionOfAnOlderVersionKeepsTheGuardUp() {
		this.node.letVote();
		tell(Participation.TAKES_PART, 30);
		this.world.runFor(Duration.ofSeconds(20).toNanos());
		tell(Participation.OLDER_VERSION, 30);
		run(Participation.OLDER_VERSION, List.of(new Operation.Open(new SessionId("old"), 30_000, "old", "replies")));
		this.world.runFor(Duration.ofSeconds(20).toNanos());
		assertThat(tell(Participation.TAKES_PART, 3)).isEqualTo(30);
		this.world.runFor(Duration.ofSeconds(10).toNanos());
		assertThat(tell(Participation.TAKES_PART, 3)).isEqualTo(3);
	}

	private long tell(Participation caller, long seconds) {
		Answer answer = run(caller, List.of(new Operation.QueryStatus(seconds * 1000))).answer(0);
		return ((Answer.VotingStatus) answer).guardMillis() / 1000;
	}

	private BatchResult run(Participation caller, List<Operation> operations) {
		this.node.calledBy(caller);
		return new BatchResult.Answered(this.node.run(operations, 1));
	}

	@Nested
	class FallingGuard extends FallingGuardContract {

		@Override
		protected BatchResult submit(List<Operation> operations) {
			return SimulatedRollCallContractTests.this.run(Participation.SWITCHED_OFF, operations);
		}

		@Override
		protected BatchResult submit(long connection, List<Operation> operations) {
			return submit(operations);
		}

		@Override
		protected void advance(Duration duration) {
			SimulatedRollCallContractTests.this.world.runFor(duration.toNanos());
		}

		@Override
		protected Duration fenceRetention() {
			return Duration.ofHours(2);
		}

		@Override
		protected Duration maxClockSkew() {
			return Duration.ofHours(1);
		}

		@Override
		protected void empty() {
			SimulatedRollCallContractTests.this.node.wipe();
		}

		@Override
		protected void restart() {
			SimulatedRollCallContractTests.this.node.restart();
		}

		@Override
		protected List<String> heard() {
			return List.of();
		}

	}

	@Nested
	class RollCall extends RollCallContract {

		@Override
		protected BatchResult submit(List<Operation> operations) {
			return SimulatedRollCallContractTests.this.run(Participation.TAKES_PART, operations);
		}

		@Override
		protected BatchResult submit(long connection, List<Operation> operations) {
			return submit(operations);
		}

		@Override
		protected void advance(Duration duration) {
			SimulatedRollCallContractTests.this.world.runFor(duration.toNanos());
		}

		@Override
		protected Duration fenceRetention() {
			return Duration.ofHours(2);
		}

		@Override
		protected Duration maxClockSkew() {
			return Duration.ofHours(1);
		}

		@Override
		protected void empty() {
			SimulatedRollCallContractTests.this.node.wipe();
		}

		@Override
		protected void restart() {
			SimulatedRollCallContractTests.this.node.restart();
		}

		@Override
		protected List<String> heard() {
			return List.of();
		}

		@Override
		protected BatchResult submitWithoutRollCall(List<Operation> operations) {
			return SimulatedRollCallContractTests.this.run(Participation.SWITCHED_OFF, operations);
		}

	}

}
