package io.quorumlock.node;

import java.time.Duration;
import java.util.Map;

import io.quorumlock.QuarantineCause;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a node does with times that its clock wrote when it was ahead. All times are in
 * seconds, and the longest lease lasts for ten.
 */
class ClockCorrectionTests {

	private static final long NOW = 100_000;

	private static final SessionId ANN = new SessionId("ann");

	private final NodeRules rules = new NodeRules(Duration.ofHours(1), Duration.ofHours(2));

	@ParameterizedTest
	@CsvSource({ "0, ", "-3600, ", "1, CLOCK_SET", "3600, CLOCK_SET" })
	void incarnationFromTheFutureIsOver(long began, @Nullable QuarantineCause cause) {
		IncarnationMarker marker = new IncarnationMarker(micros(began), "run", "data");
		assertThat(this.rules.forgotten(marker, new IncarnationMarker(micros(0), "run", "data"))).isEqualTo(cause);
	}

	/** Seconds after the start: when it votes, and whether it does now. */
	@ParameterizedTest
	@CsvSource({ "-60, -50, true", "-5, 5, false", "-60, 3600, true", "-5, 3600, false" })
	void fenceFromTheFutureIsNoQuarantine(long began, long votesFrom, boolean votes) {
		assertThat(new Incarnation(micros(began), micros(votesFrom), 10_000, QuarantineCause.NEW).votes(micros(0)))
			.isEqualTo(votes);
	}

	/** Names are removed with their fences, which then lie in the time to vote from. */
	@Test
	void nextIncarnationKeepsTheFenceFromTheFuture() {
		Incarnation former = new Incarnation(micros(3600), micros(3610), 10_000, QuarantineCause.NEW);
		Incarnation next = this.rules.next(QuarantineCause.CLOCK_SET, 10_000, micros(-60)).above(former);
		assertThat(next.votes(micros(-51))).isFalse();
		assertThat(next.votes(micros(-50))).isTrue();
		assertThat(next.told(20_000, micros(-51)).votesFrom()).isEqualTo(former.votesFrom());
		assertThat(acquire(former.votesFrom(), new Node(next, NameRecord.UNKNOWN)))
			.isEqualTo(new Answer.Stale(former.votesFrom()));
	}

	@Test
	void nameWithFenceFromTheFutureCanBeHad() {
		long highestToken = micros(3 * 3600);
		Node node = new Node(micros(-60), highestToken);
		assertThat(acquire(micros(0), node)).isEqualTo(new Answer.Stale(highestToken));
		assertThat(acquire(highestToken + 1, node)).isEqualTo(new Answer.Granted());
		assertThat(acquire(highestToken + 1, new Node(micros(-60), 0))).isEqualTo(new Answer.Ahead(micros(0)));
	}

	private Answer acquire(long token, Node node) {
		return this.rules.decide(new Operation.Acquire(ANN, 1, "n", token, 1, false), 1, node).answer();
	}

	private static long micros(long seconds) {
		return (NOW + seconds) * 1_000_000;
	}

	private record Node(Incarnation incarnation, NameRecord record) implements NodeState {

		Node(long began, long highestToken) {
			this(new Incarnation(began, began, 10_000, QuarantineCause.NEW),
					NameRecord.UNKNOWN
						.grantedTo(new NameRecord.Grant(ANN, 1, highestToken, null), highestToken, Long.MAX_VALUE)
						.released(Long.MAX_VALUE));
		}

		@Override
		public long nowMicros() {
			return micros(0);
		}

		@Override
		public NameRecord name(String name) {
			return this.record;
		}

		@Override
		public Page names(String cursor) {
			return new Page(Map.of(), Operation.ListHeld.BEGINNING);
		}

		@Override
		public SessionRecord session(SessionId id) {
			return new SessionRecord("ann", "replies", this.incarnation.startedAt(), 1, micros(5) / 1000);
		}

		@Override
		public boolean listens(String replyChannel) {
			return true;
		}

	}

}
