package io.quorumlock.redis.script;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.lettuce.core.ScriptOutputType;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.redis.client.ScriptClock;
import io.quorumlock.testkit.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a server concludes when an instance arrives from another server or through a
 * Sentinel. The numbers are how many seconds ago things happened.
 */
class ArrivalScriptTests extends OnVotingServer {

	private static final long DEMOTION = 15_000;

	private static final long LONG_AGO = Duration.ofDays(1).toSeconds();

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			an ordinary restart                          |  1 |  5 |  2 | false
			served after this server began               |  6 |  1 |  0 | true
			idle, but connected after this server began  |  6 |  7 |  0 | true
			arrives long after its connection has ended  | 60 | 41 | 40 | true
			paused since long before this server began   |  6 | 90 |  0 | false
			""")
	void quarantineBeginsAgainIfBothServersMayHaveRunTogether(String name, long began, long served, long ended,
			boolean beginsAgain) {
		long first = emptiedSince(began);
		arrive(served, ended, false);
		assertThat(status().incarnation()).isEqualTo(beginsAgain ? this.clock.micros() : first);
	}

	@ParameterizedTest
	@CsvSource({ "7, false", "1, true" })
	void lateInstanceIsOverruledUnlessItWasServedMeanwhile(long served, boolean beginsAgain) {
		long first = emptiedSince(6);
		arrive(LONG_AGO, LONG_AGO, false);
		arrive(served, 0, false);
		assertThat(status().incarnation()).isEqualTo(beginsAgain ? this.clock.micros() : first);
	}

	@Test
	void quarantineAlsoBeginsAgainOnAServerThatHasKeptData() {
		redis.flushall();
		run("run-0", 1, new Operation.QueryStatus(GUARD));
		this.clock.advance(Duration.ofSeconds(1));
		long restarted = status().incarnation();
		this.clock.advance(Duration.ofSeconds(6));
		arrive(7, 0, false);
		assertThat(status().incarnation()).isNotEqualTo(restarted).isEqualTo(this.clock.micros());
	}

	@Test
	void promotedServerWaitsOnceForTheDemotion() {
		promote();
		long first = emptiedSince(0);
		arriveThroughSentinel();
		assertThat(status().remainingMillis()).isEqualTo(DEMOTION + GUARD);
		this.clock.advance(Duration.ofSeconds(6));
		arrive(7, 0, true);
		assertThat(status()).returns(first, Answer.VotingStatus::incarnation)
			.returns(DEMOTION + GUARD - 6000, Answer.VotingStatus::remainingMillis);
	}

	@Test
	void flushOfAServerThatWasOncePromotedIsNoFailover() {
		promote();
		emptiedSince(1);
		arriveThroughSentinel();
		assertThat(status().remainingMillis()).isEqualTo(GUARD - 1000);
	}

	/** Sentinel has not demoted this server in between, so its data has the same id. */
	@ParameterizedTest
	@ValueSource(longs = { 8, 100 })
	void failoverThereAndBackBeginsTheQuarantineAgain(long promoted) {
		promote();
		emptiedSince(0);
		arriveThroughSentinel();
		this.clock.advance(Duration.ofSeconds(promoted));
		arrive(0, 0, true);
		assertThat(status()).returns(this.clock.micros(), Answer.VotingStatus::incarnation)
			.returns(DEMOTION + GUARD, Answer.VotingStatus::remainingMillis);
	}

	@Test
	void primaryThatWasLeftGrantsNothingUntilItsDemotion() {
		redis.flushall();
		run(1, new Operation.QueryStatus(1000));
		this.clock.advance(Duration.ofSeconds(100));
		tell("z");
		long left = this.clock.micros();
		this.clock.advance(Duration.ofMillis(DEMOTION - 1));
		tell("z");
		assertThat(run(1, new Operation.Open(new SessionId("ann"), 1000, "ann", "replies-to-ann"),
				new Operation.Acquire(new SessionId("ann"), 1, "orders", this.clock.micros() + 1_000_000, 1, false)))
			.last()
			.isEqualTo("Q " + left);
	}

	@Test
	void longerGuardDoesNotShortenTheQuarantineOfAPrimaryThatWasLeft() {
		redis.flushall();
		run(1, new Operation.QueryStatus(1000));
		this.clock.advance(Duration.ofSeconds(100));
		tell("z");
		long left = this.clock.micros();
		run(1, new Operation.QueryStatus(2000));
		this.clock.advance(Duration.ofMillis(DEMOTION - 1));
		assertThat(run(1, new Operation.Open(new SessionId("ann"), 1000, "ann", "replies-to-ann"),
				new Operation.Acquire(new SessionId("ann"), 1, "orders", this.clock.micros() + 1_000_000, 1, false)))
			.last()
			.isEqualTo("Q " + left);
	}

	private static void promote() {
		redis.replicaof("127.0.0.1", FreePorts.next());
		redis.replicaofNoOne();
	}

	/** Returns the incarnation. */
	private long emptiedSince(long seconds) {
		redis.flushall();
		long incarnation = status().incarnation();
		this.clock.advance(Duration.ofSeconds(seconds));
		return incarnation;
	}

	private Answer.VotingStatus status() {
		return view().status();
	}

	private void arrive(long served, long ended, boolean hasSentinels) {
		tell("w", served + "000", ended + "000", "0", hasSentinels ? "1" : "0");
	}

	private void arriveThroughSentinel() {
		tell("w", "", "", "0", "1");
	}

	private void tell(String... operation) {
		String[] arguments = Stream.concat(Stream.of("1", "3600000000", "60000000", "run-1", "1"), Stream.of(operation))
			.toArray(String[]::new);
		List<Object> answers = redis.eval(ScriptClock.SOURCE, ScriptOutputType.MULTI, new String[] { LeaseScript.KEY },
				this.clock.stamp(arguments));
		assertThat(answers).containsExactly("O");
	}

}
