package io.quorumlock.redis.script;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.lettuce.core.ScriptOutputType;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.StatusRules;
import io.quorumlock.redis.client.ScriptClock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The scripts of versions 0.2 and 0.3 on the same server as today's. The resources
 * {@code released-*} are unchanged copies of them.
 */
class ReleasedScriptTests extends OnVotingServer {

	private static final SessionId IN_ROLL_CALL = new SessionId(SessionId.IN_ROLL_CALL + "ann");

	private static final String OPEN = "o old " + GUARD + " host replies";

	private static final String RENEW = "r old " + GUARD;

	@ParameterizedTest
	@ValueSource(strings = { "0.2", "0.3" })
	void olderVersionUsesANodeThatIsNotFlaggedWithoutAQuarantine(String version) {
		run(1, new Operation.QueryStatus(GUARD));
		List<Object> answers = older(version, "h 1000", OPEN, acquire("n"));
		assertThat(answers.get(0)).asString().matches("V \\d+ \\d+ 0 " + GUARD + "( .*)?");
		assertThat(answers).endsWith("O", "+");
		requireUnflaggedForADay();
		assertThat(older(version, RENEW, acquire("other"))).containsExactly("O", "+");
		assertThat(run(1, new Operation.QueryOwner("n")).get(0)).asString().startsWith("T ");
	}

	@ParameterizedTest
	@CsvSource({ "0.2, false", "0.2, true", "0.3, false", "0.3, true" })
	void olderVersionTakesAFlagOrAnEarlyEndForALoss(String version, boolean hasEndedEarly) {
		if (hasEndedEarly) {
			redis.flushall();
		}
		long incarnation = flag().status().incarnation();
		// With a living session, the older script would grant on its fast path
		earlyEnd();
		run(1, new Operation.Open(IN_ROLL_CALL, GUARD, "host", "replies"));
		assertThat(view().status().voting()).isTrue();
		this.clock.advance(Duration.ofMillis(1));
		long token = incarnation + GUARD * 1000 + 1;
		assertThat(older(version, "a " + IN_ROLL_CALL.reveal() + " 1 n " + token + " " + token + " 0"))
			.containsExactly("Q " + this.clock.micros());
		requireUnflaggedForADay();
		assertThat(earlyEnd().status().remainingMillis()).isEqualTo(GUARD - 2000);
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.2", "0.3" })
	void nodeIsFlaggedADayAfterTheLastSessionOfAnOlderVersion(String version) {
		Duration day = Duration.ofMillis(StatusRules.UNFLAGGED_MILLIS);
		long lease = 2 * day.toMillis();
		older(version, "h " + lease, "o old " + lease + " host replies");
		requireUnflaggedForADay();
		this.clock.advance(day);
		assertThat(older(version, "r old " + lease)).containsExactly("O");
		requireUnflaggedForADay();
		this.clock.advance(Duration.ofMillis(lease - 1));
		requireUnflaggedForADay();
		this.clock.advance(day);
		flag();
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.2", "0.3" })
	void useByAnOlderVersionIsRememberedThroughARestart(String version) {
		older(version, OPEN);
		this.clock.advance(Duration.ofMillis(1));
		run("run-2", 1, new Operation.QueryStatus(GUARD));
		requireUnflaggedForADay();
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.2", "0.3" })
	void guardDoesNotFallWhileAnOlderVersionMayHoldALease(String version) {
		run(1, new Operation.QueryStatus(GUARD));
		older(version, "h " + GUARD, OPEN);
		for (int i = 0; i < 4; i++) {
			this.clock.advance(Duration.ofMillis(GUARD - 1));
			assertThat(guardAfterTelling(3000)).isEqualTo(GUARD);
			assertThat(older(version, "h " + GUARD, RENEW)).endsWith("O");
		}
		assertThat(guardAfterTelling(3000)).isEqualTo(GUARD);
		this.clock.advance(Duration.ofMillis(GUARD));
		assertThat(guardAfterTelling(3000)).isEqualTo(3000);
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.2", "0.3" })
	void idleOlderInstanceKeepsTheNodeUnflaggedAndSeesTheOthers(String version) {
		register(LeaseScript.read("node-sets.lua"), "new/1", "1");
		assertThat(register(LeaseScript.read("released-" + version + "/node-sets.lua"), "old/2", "")).contains("new/1");
		requireUnflaggedForADay();
		assertThat(view().status().voting()).isTrue();
	}

	private String acquire(String name) {
		return "a old 1 " + name + " " + this.clock.micros() + " " + this.clock.micros() + " 0";
	}

	private List<Object> older(String version, String... operations) {
		List<String> arguments = new ArrayList<>(List.of("1", "3600000000", "60000000", "run-1"));
		arguments.addAll(List.of(String.join(" ", operations).split(" ", -1)));
		return redis.eval(ScriptClock.readBy(LeaseScript.read("released-" + version + "/lease-node.lua")),
				ScriptOutputType.MULTI, new String[] { LeaseScript.KEY },
				this.clock.stamp(arguments.toArray(String[]::new)));
	}

}
