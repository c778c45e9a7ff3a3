package io.quorumlock.redis.server;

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
import io.quorumlock.redis.ScriptClock;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The script of version 0.4, which has a roll call of its own, on the same server as
 * today's. The resources {@code released-0.4} are an unchanged copy of it.
 */
class FormerRollCallTests extends OnVotingServer {

	private static final String FORMER = ScriptClock.readBy(Pattern.compile("^-- include (\\S+)$", Pattern.MULTILINE)
		.matcher(LeaseScript.read("released-0.4/lease-node.lua"))
		.replaceAll((line) -> Matcher.quoteReplacement(LeaseScript.read("released-0.4/" + line.group(1)))));

	private static final Duration DAY = Duration.ofMillis(StatusRules.UNSEALED_MILLIS);

	private int beats;

	@Test
	void newInstanceEndsTheGoodListsAndGetsARollWhenTheyHaveRunOut() {
		String incarnation = sealAsFormer().incarnation();
		for (int second = 0; second < 30; second += 10) {
			assertThat(roll().offer()).isEqualTo(Offer.WAIT);
			assertThat(formerBeat("here")).isEqualTo(new FormerAnswer(incarnation, true, false));
			this.clock.advance(Duration.ofSeconds(10));
		}
		assertThat(roll()).returns(Offer.ROLL, Answer.Called::offer).returns(false, Answer.Called::isComplete);
		this.clock.advance(Duration.ofMillis(GUARD - 1));
		assertThat(formerBeat("here")).isEqualTo(new FormerAnswer(incarnation, true, false));
	}

	@Test
	void newInstanceWaitsForNobodyWhoHasLeft() {
		sealAsFormer();
		formerBeat("left");
		assertThat(roll().offer()).isEqualTo(Offer.ROLL);
	}

	@Test
	void formerSealIsReplacedADayAfterItsLastUse() {
		String incarnation = sealAsFormer().incarnation();
		roll();
		this.clock.advance(DAY.dividedBy(2));
		formerBeat("here");
		requireUnsealedForADay();
		this.clock.advance(DAY.minusMillis(2 * GUARD));
		roll();
		assertThat(roll().isComplete()).isFalse();
		this.clock.advance(Duration.ofMillis(GUARD - 1000));
		roll();
		this.clock.advance(Duration.ofSeconds(10));
		assertThat(seal()).returns(0L, Answer.Called::unsealedMillis)
			.returns(incarnation, (called) -> Long.toString(called.status().incarnation()));
	}

	@Test
	void sessionOffTheRollPostponesTheNewSeal() {
		sealAsFormer();
		roll();
		this.clock.advance(DAY);
		run(1, new Operation.Open(new SessionId("stranger"), GUARD, "host", "replies"));
		requireUnsealedForADay();
	}

	@Test
	void formerLiftStaysInForce() {
		redis.flushall();
		former("f", sealAsFormer().incarnation());
		Answer.VotingStatus status = roll().status();
		assertThat(status.voting()).isTrue();
		SessionId session = new SessionId(SessionId.ON_ROLL + "ann");
		long token = status.incarnation() + GUARD * 1000 + 1;
		assertThat(run(1, new Operation.Open(session, GUARD, "host", "replies"),
				new Operation.Acquire(session, 1, "n", token, 1, false)))
			.containsExactly("O", "+");
		assertThat(formerBeat("here").votes()).isTrue();
	}

	@Test
	void formerVersionTakesTheNewSealForALossAndNoRollEndsThatQuarantine() {
		seal();
		this.clock.advance(Duration.ofMillis(1));
		assertThat(formerBeat("here").votes()).isFalse();
		assertThat(lift().status().voting()).isFalse();
	}

	@Test
	void formerVersionCannotSealWhileANewEntryLasts() {
		run(1, new Operation.Beat(new Operation.QueryStatus(GUARD), "ann", Operation.Intent.STAYS, 0,
				Operation.Report.NONE, 120_000));
		for (int second = 0; second < 120; second += 10) {
			roll();
			assertThat(redis.hget(LeaseScript.KEY, "node").endsWith("+sealed2")).isEqualTo(second >= 90);
			this.clock.advance(Duration.ofSeconds(10));
		}
	}

	@Test
	void idleInstanceOfTheFormerVersionKeepsTheNodeUnsealed() {
		register(LeaseScript.read("released-0.4/node-sets.lua"), "old/" + "a".repeat(32) + "04", "1");
		requireUnsealedForADay();
	}

	private FormerAnswer sealAsFormer() {
		formerBeat("here");
		FormerAnswer answer = formerBeat("here");
		assertThat(answer.isComplete()).isTrue();
		return answer;
	}

	private FormerAnswer formerBeat(String presence) {
		String[] words = former("b", "" + GUARD, "0", "old", "" + ++this.beats, "" + GUARD,
				"1 30000 30000 0 0 " + presence + " old", "0", MEMBERS)
			.split("[ \n]", -1);
		return new FormerAnswer(words[1], words[3].equals("0"), words[6].equals("1"));
	}

	private String former(String... operation) {
		List<String> arguments = new ArrayList<>(List.of("1", "3600000000", "60000000", "run-1", "1"));
		arguments.addAll(List.of(operation));
		List<Object> answers = redis.eval(FORMER, ScriptOutputType.MULTI, new String[] { LeaseScript.KEY },
				this.clock.stamp(arguments.toArray(String[]::new)));
		return (String) answers.get(0);
	}

	private record FormerAnswer(String incarnation, boolean votes, boolean isComplete) {
	}

}
