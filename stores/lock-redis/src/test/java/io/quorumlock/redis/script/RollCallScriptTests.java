package io.quorumlock.redis.script;

import java.time.Duration;
import java.util.List;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.ScriptOutputType;
import io.quorumlock.node.MembershipRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.redis.client.ScriptClock;
import io.quorumlock.redis.server.RedisNodeSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** What the contracts of the roll call and of the restart guard leave to each store. */
class RollCallScriptTests extends OnVotingServer {

	private static final SessionId ANN = new SessionId(SessionId.IN_ROLL_CALL + "ann");

	private static final Operation OPEN = new Operation.Open(ANN, GUARD, "host", "replies");

	private static final String FAST_PATH_ONLY = ScriptClock.replaceOnce(ScriptClock.SOURCE, "local data_id = ",
			"error('left the fast path') local data_id = ");

	@Test
	void usualOperationsTakeTheFastPathUnderAFlag() {
		run(1, OPEN);
		flag();
		assertThat(lockAndRelease(this.codec, this.clock.micros() + 1)).containsExactly("+", "O");
		requireSlowPath(new BatchCodec(RedisNodeSettings.defaults().withRollCall(false), ""), this.clock.micros() + 2);
	}

	@Test
	void usualOperationsTakeTheFastPathAfterAnEarlyEndButNotBefore() {
		redis.flushall();
		long incarnation = flag().status().incarnation();
		long floor = incarnation + GUARD * 1000;
		run(1, OPEN);
		requireSlowPath(this.codec, floor + 1);
		earlyEnd();
		requireSlowPath(this.codec, floor);
		requireSlowPath(new BatchCodec(RedisNodeSettings.defaults().withRollCall(false), ""), floor + 1);
		assertThat(lockAndRelease(this.codec, floor + 1)).containsExactly("+", "O");
	}

	private void requireSlowPath(BatchCodec codec, long token) {
		assertThatExceptionOfType(RedisCommandExecutionException.class).isThrownBy(() -> lockAndRelease(codec, token))
			.withMessageContaining("left the fast path");
	}

	private List<Object> lockAndRelease(BatchCodec codec, long token) {
		// A name that is not stored yet sometimes leaves the fast path in order to sweep
		redis.hsetnx(LeaseScript.KEY, "n:n", "0");
		return redis.eval(FAST_PATH_ONLY, ScriptOutputType.MULTI, new String[] { LeaseScript.KEY }, this.clock
			.stamp(codec.encode(1, "run-1",
					List.of(new Operation.Acquire(ANN, 1, "n", token, 1, false), new Operation.Release(ANN, 1, "n")))));
	}

	@Test
	void heartbeatsAndEarlyEndsWorkIfMemoryIsShortButNewSessionsDoNot() {
		redis.flushall();
		flag();
		redis.configSet("maxmemory", "1");
		List<Object> answers = run(1, heartbeat("bob"), OPEN, new Operation.QueryStatus(GUARD));
		assertThat(answers.get(0)).asString().startsWith("R ");
		assertThat(answers).endsWith("E OOM", "E OOM");
		assertThat(earlyEnd().status().voting()).isTrue();
	}

	/** If memory is short, an instance renews its session but cannot tell its guard. */
	@Test
	void renewedSessionKeepsTheGuardUp() {
		run(1, new Operation.QueryStatus(GUARD), OPEN);
		this.clock.advance(Duration.ofMillis(GUARD - 1));
		run(1, new Operation.Renew(ANN, GUARD));
		this.clock.advance(Duration.ofMillis(GUARD - 3001));
		assertThat(guardAfterTelling(3000)).isEqualTo(GUARD);
		this.clock.advance(Duration.ofMillis(1));
		assertThat(guardAfterTelling(3000)).isEqualTo(3000);
	}

	@Test
	void sessionOutsideRollCallCountsUntilItsEndEvenIfItIsClosed() {
		flag();
		SessionId stranger = new SessionId("stranger");
		run(1, new Operation.Open(stranger, 1000, "host", "replies"), new Operation.Close(stranger));
		assertThat(view().isComplete()).isFalse();
		this.clock.advance(Duration.ofSeconds(1));
		assertThat(view().isComplete()).isTrue();
	}

	@Test
	void expiredEntriesAreRemoved() {
		run(1, heartbeat("bob"));
		this.clock.advance(Duration.ofMillis(MembershipRules.heldMillis(GUARD)));
		view();
		assertThat(redis.hget(LeaseScript.KEY, "entrants")).isEqualTo(" ann");
		assertThat(redis.hkeys(LeaseScript.KEY)).contains("e:ann").doesNotContain("e:bob");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "a b" })
	void heartbeatThatWouldDamageTheViewFails(String id) {
		assertThat(run(1, heartbeat(id))).containsExactly("E WRONGVALUE");
		assertThat(redis.hexists(LeaseScript.KEY, "entrants")).isFalse();
	}

	@Test
	void metadataThatIsNotOursCountsAsMissing() {
		redis.hset(LeaseScript.KEY, "notes", "garbage");
		requireUnflaggedForADay();
	}

	@ParameterizedTest
	@ValueSource(strings = { "+", "+other", "+sealed+lifted" })
	void unknownFlagIsALoss(String flag) {
		redis.hset(LeaseScript.KEY, "node", redis.hget(LeaseScript.KEY, "node") + flag);
		assertThat(view().status().voting()).isFalse();
	}

	@Test
	void registeredInstanceKeepsTheNodeUnflaggedOnlyIfItDoesNotTakePart() {
		register(LeaseScript.read("node-sets.lua"), "one/1", "1");
		flag();
		redis.flushall();
		register(LeaseScript.read("node-sets.lua"), "other/2", "0");
		requireUnflaggedForADay();
	}

	@Test
	void largeFleetSkipsReadingTheRegistrationsUntilOneMayDiffer() {
		String script = LeaseScript.read("node-sets.lua");
		for (int i = 0; i < 20; i++) {
			register(script, "same/" + i, "1", "1 1 a1@redis");
		}
		redis.configResetstat();
		assertThat(register(script, "same/0", "1", "1 1 a1@redis")).containsExactly("a1");
		assertThat(redis.info("commandstats")).doesNotContain("hgetall");
		for (String other : List.of(script, LeaseScript.read("released-0.2/node-sets.lua"))) {
			assertThat(register(other, "other/1", "1")).contains("same/0");
			assertThat(register(script, "same/0", "1", "1 1 a1@redis")).contains("other/1");
			redis.hdel(MEMBERS, "other/1");
			assertThat(register(script, "same/0", "1", "1 1 a1@redis")).containsExactly("a1");
		}
	}

	@Test
	void expiredOrForeignRegistrationsDoNotKeepTheNodeUnflagged() {
		redis.hset(MEMBERS, "former/1", this.clock.micros() / 1000 + " 1 1 a@b");
		flag();
		redis.flushall();
		redis.set(MEMBERS, "garbage");
		flag();
	}

}
