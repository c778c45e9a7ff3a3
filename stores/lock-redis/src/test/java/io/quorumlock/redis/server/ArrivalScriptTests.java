package io.quorumlock.redis.server;

import java.time.Duration;
import java.util.List;

import io.lettuce.core.ScriptOutputType;
import io.quorumlock.redis.ScriptClock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What an empty server concludes when an instance arrives from another server. */
class ArrivalScriptTests extends OnVotingServer {

	/** The numbers are how many seconds ago things happened. */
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
		redis.flushall();
		long first = roll().status().incarnation();
		this.clock.advance(Duration.ofSeconds(began));
		List<Object> answers = redis.eval(ScriptClock.SOURCE, ScriptOutputType.MULTI, new String[] { LeaseScript.KEY },
				this.clock.stamp(new String[] { "1", "3600000000", "60000000", "run-1", "1", "w", served + "000",
						ended + "000", "0", "0" }));
		assertThat(answers).containsExactly("O");
		assertThat(roll().status().incarnation()).isEqualTo(beginsAgain ? this.clock.micros() : first);
	}

}
