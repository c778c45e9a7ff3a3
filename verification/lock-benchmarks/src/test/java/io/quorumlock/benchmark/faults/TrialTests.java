package io.quorumlock.benchmark.faults;

import java.time.Duration;
import java.util.List;

import io.quorumlock.benchmark.contestant.Contestant;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The short form of the comparison: two faults, for this library alone. */
@RealTime
class TrialTests {

	private static final Duration LEASE = Duration.ofSeconds(3);

	private static final List<Contestant> OURS = List.of(Contestant.QUORUM_LOCK_JDBC, Contestant.QUORUM_LOCK_REDIS,
			Contestant.QUORUM_LOCK_THREE);

	@ParameterizedTest
	@EnumSource(names = { "PAUSE", "RESET" })
	void noUpdateIsLostAndTheHolderIsTold(Fault fault) throws Exception {
		try (PostgresServer money = PostgresServer.start()) {
			List<Outcome> outcomes = new Trial(fault, OURS, LEASE, TestTimeouts.LIMIT).run(money, 1);
			assertThat(outcomes).flatMap(Outcome::accounts).hasSize(15).allSatisfy((account) -> {
				assertThat(account.lost()).isZero();
				assertThat(account.deposits()).isEqualTo(2);
				assertThat(account.told()).isPresent();
			});
		}
	}

}
