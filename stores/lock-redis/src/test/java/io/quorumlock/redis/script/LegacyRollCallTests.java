package io.quorumlock.redis.script;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.lettuce.core.ScriptOutputType;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Answer.Offer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.StatusRules;
import io.quorumlock.redis.client.ScriptClock;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The script of version 0.4, which has a roll call of its own, on the same server as
 * today's. The resources {@code released-0.4} are an unchanged copy of it.
 */
class LegacyRollCallTests extends OnVotingServer {

	private static final String LEGACY = ScriptClock.readBy(Pattern.compile("^-- include (\\S+)$", Pattern.MULTILINE)
		.matcher(LeaseScript.read("released-0.4/lease-node.lua"))
		.replaceAll((line) -> Matcher.quoteReplacement(LeaseScript.read("released-0.4/" + line.group(1)))));

	private static final Duration DAY = Duration.ofMillis(StatusRules.UNFLAGGED_MILLIS);

	private int heartbeats;

	@Test
	void newInstanceEndsTheGoodListsAndGetsAViewWhenTheyHaveRunOut() {
		String incarnation = flagAsLegacy().incarnation();
		for (int second = 0; second < 30; second += 10) {
			assertThat(view().offer()).isEqualTo(Offer.WAIT);
			assertThat(legacyHeartbeat("here")).isEqualTo(new LegacyAnswer(incarnation, true, false));
			this.clock.advance(Duration.ofSeconds(10));
		}
		assertThat(view()).returns(Offer.VIEW, Answer.RollCallStatus::offer)
			.returns(false, Answer.RollCallStatus::isComplete);
		this.clock.advance(Duration.ofMillis(GUARD - 1));
		assertThat(legacyHeartbeat("here")).isEqualTo(new LegacyAnswer(incarnation, true, false));
	}

	@Test
	void newInstanceWaitsForNobodyWhoHasLeft() {
		flagAsLegacy();
		legacyHeartbeat("left");
		assertThat(view().offer()).isEqualTo(Offer.VIEW);
	}

	@Test
	void legacyFlagIsReplacedADayAfterItsLastUse() {
		String incarnation = flagAsLegacy().incarnation();
		view();
		this.clock.advance(DAY.dividedBy(2));
		legacyHeartbeat("here");
		requireUnflaggedForADay();
		this.clock.advance(DAY.minusMillis(2 * GUARD));
		view();
		assertThat(view().isComplete()).isFalse();
		this.clock.advance(Duration.ofMillis(GUARD - 1000));
		view();
		this.clock.advance(Duration.ofSeconds(10));
		assertThat(flag()).returns(0L, Answer.RollCallStatus::unflaggedMillis)
			.returns(incarnation, (rollCallStatus) -> Long.toString(rollCallStatus.status().incarnation()));
	}

	@Test
	void sessionOutsideRollCallPostponesTheNewFlag() {
		flagAsLegacy();
		view();
		this.clock.advance(DAY);
		run(1, new Operation.Open(new SessionId("stranger"), GUARD, "host", "replies"));
		requireUnflaggedForADay();
	}

	@Test
	void legacyEarlyEndStaysInForce() {
		redis.flushall();
		former("f", flagAsLegacy().incarnation());
		Answer.VotingStatus status = view().status();
		assertThat(status.voting()).isTrue();
		SessionId session = new SessionId(SessionId.IN_ROLL_CALL + "ann");
		long token = status.incarnation() + GUARD * 1000 + 1;
		assertThat(run(1, new Operation.Open(session, GUARD, "host", "replies"),
				new Operation.Acquire(session, 1, "n", token, 1, false)))
			.containsExactly("O", "+");
		assertThat(legacyHeartbeat("here").votes()).isTrue();
	}

	@Test
	void legacyVersionTakesTheNewFlagForALossAndNoViewEndsThatQuarantine() {
		flag();
		this.clock.advance(Duration.ofMillis(1));
		assertThat(legacyHeartbeat("here").votes()).isFalse();
		assertThat(earlyEnd().status().voting()).isFalse();
	}

	@Test
	void legacyVersionCannotFlagWhileANewEntryLasts() {
		run(1, new Operation.Heartbeat(new Operation.QueryStatus(GUARD), "ann", Operation.Intent.STAYS, 0,
				Operation.Report.NONE, 120_000));
		for (int second = 0; second < 120; second += 10) {
			view();
			assertThat(redis.hget(LeaseScript.KEY, "node").endsWith("+sealed2")).isEqualTo(second >= 90);
			this.clock.advance(Duration.ofSeconds(10));
		}
	}

	@Test
	void idleInstanceOfTheLegacyVersionKeepsTheNodeUnflagged() {
		register(LeaseScript.read("released-0.4/node-sets.lua"), "old/" + "a".repeat(32) + "04", "1");
		requireUnflaggedForADay();
	}

	private LegacyAnswer flagAsLegacy() {
		legacyHeartbeat("here");
		LegacyAnswer answer = legacyHeartbeat("here");
		assertThat(answer.isComplete()).isTrue();
		return answer;
	}

	private LegacyAnswer legacyHeartbeat(String presence) {
		String[] words = former("b", "" + GUARD, "0", "old", "" + ++this.heartbeats, "" + GUARD,
				"1 30000 30000 0 0 " + presence + " old", "0", MEMBERS)
			.split("[ \n]", -1);
		return new LegacyAnswer(words[1], words[3].equals("0"), words[6].equals("1"));
	}

	private String former(String... operation) {
		List<String> arguments = new ArrayList<>(List.of("1", "3600000000", "60000000", "run-1", "1"));
		arguments.addAll(List.of(operation));
		List<Object> answers = redis.eval(LEGACY, ScriptOutputType.MULTI, new String[] { LeaseScript.KEY },
				this.clock.stamp(arguments.toArray(String[]::new)));
		return (String) answers.get(0);
	}

	private record LegacyAnswer(String incarnation, boolean votes, boolean isComplete) {
	}

}
