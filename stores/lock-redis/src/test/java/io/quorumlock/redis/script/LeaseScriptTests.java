package io.quorumlock.redis.script;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.StatefulRedisConnection;
import io.quorumlock.node.Declaration;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import io.quorumlock.redis.client.ScriptClock;
import io.quorumlock.redis.client.TestClient;
import io.quorumlock.testkit.Project;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * What only shows in the keys, or with connections that overtake each other.
 */
class LeaseScriptTests extends OnVotingServer {

	private static final String SESSION = "s:ann";

	private static final String NAME = "n:n";

	private static final SessionId ANN = new SessionId("ann");

	private static final SessionId BOB = new SessionId("bob");

	private static final Operation OPEN = new Operation.Open(ANN, 30_000, "host", "replies");

	private static final Operation ACQUIRE = new Operation.Acquire(ANN, 1, "n", 5, 10, false);

	private static final Operation RELEASE = new Operation.Release(ANN, 1, "n");

	private static String stored(String field) {
		return redis.hget(LeaseScript.KEY, field);
	}

	private long remainingMillis() {
		return Long.parseLong(stored(SESSION).split(":", -1)[2]) - this.clock.micros() / 1000;
	}

	@Test
	void emptiedServerIsQuarantined() {
		redis.flushall();
		List<Object> answers = run(1, new Operation.QueryStatus(30_000), OPEN, ACQUIRE);
		assertThat(answers.get(2)).asString().startsWith("Q ");
		assertThat(answers.get(0)).asString().matches("V \\d+ \\d+ 30000 30000 emptied");
	}

	@Test
	void serverThatWasNeverEmptiedIsAsOldAsItsProcess() {
		String afterTenSeconds = ScriptClock.replaceOnce(ScriptClock.SOURCE,
				"local uptime = match(info, 'uptime_in_seconds:(%d+)')",
				"local uptime = match(info, 'uptime_in_seconds:(%d+)') and '10'");
		try (RedisServer fresh = RedisServer.start();
				StatefulRedisConnection<String, String> connection = TestClient.connect(fresh)) {
			connection.sync().del(LeaseScript.KEY);
			long now = this.clock.micros();
			List<Object> answers = connection.sync()
				.eval(afterTenSeconds, ScriptOutputType.MULTI, new String[] { LeaseScript.KEY },
						this.clock.stamp(this.codec.encode(1, "run-1",
								List.of(new Operation.QueryStatus(9000), OPEN, acquire(1, "n", now + 1)))));
			// The server counts whole seconds, so the script trusts one less
			assertThat(answers).containsExactly("V " + (now - 9_000_000) + " " + now + " 0 9000 new", "O", "+");
		}
	}

	@Test
	void restartedServerIsQuarantined() {
		run(1, OPEN, ACQUIRE);
		this.clock.advance(Duration.ofMillis(1));
		assertThat(run("run-2", 2, new Operation.Renew(ANN, 30_000), ACQUIRE))
			.allSatisfy((answer) -> assertThat(answer).asString().startsWith("Q "));
	}

	@Test
	void grantIsKeptInTwoFieldsOfAHashThatNeverExpires() {
		run(3, OPEN, ACQUIRE);
		assertThat(stored(SESSION)).matches("3:\\d+:\\d+:replies:host");
		assertThat(remainingMillis()).isEqualTo(30_000);
		assertThat(stored(NAME)).isEqualTo("14 5 1 ann");
		assertThat(redis.keys("*")).containsExactly(LeaseScript.KEY);
		assertThat(redis.pttl(LeaseScript.KEY)).isNegative();
	}

	@Test
	void releaseKeepsFence() {
		run(1, OPEN, ACQUIRE, RELEASE);
		assertThat(stored(NAME)).isEqualTo("14");
	}

	@Test
	void releaseOfAnotherLeaseChangesNothing() {
		run(1, OPEN, ACQUIRE, new Operation.Release(ANN, 2, "n"), new Operation.Release(BOB, 1, "n"));
		assertThat(stored(NAME)).isEqualTo("14 5 1 ann");
	}

	@Test
	void acquireOfOlderConnectionIsRefusedAfterRelease() {
		run(1, OPEN);
		run(2, RELEASE);
		assertThat(run(1, ACQUIRE)).containsExactly("N");
		assertThat(run(1, new Operation.Regrant(ANN, 1, "n", 5, 14))).containsExactly("N");
		assertThat(run(2, ACQUIRE)).containsExactly("+");
		assertThat(run(3, new Operation.Acquire(ANN, 1, "n", 20, 1, false))).containsExactly("+");
	}

	@Test
	void eachOperationOnLivingSessionTellsItsConnection() {
		run(1, OPEN);
		assertThat(stored(SESSION)).startsWith("1:");
		run(2, new Operation.Renew(ANN, 30_000));
		assertThat(stored(SESSION)).startsWith("2:");
		run(3, ACQUIRE);
		assertThat(stored(SESSION)).startsWith("3:");
		run(4, new Operation.Regrant(ANN, 1, "n", 5, 14));
		assertThat(stored(SESSION)).startsWith("4:");
		run(5, new Operation.Release(ANN, 99, "other"));
		assertThat(stored(SESSION)).matches("5:\\d+:\\d+:replies:host");
		run(6, OPEN);
		assertThat(stored(SESSION)).matches("6:\\d+:\\d+:replies:host");
		assertThat(remainingMillis()).isEqualTo(30_000);
	}

	@Test
	void olderConnectionLowersNothing() {
		run(7, OPEN);
		assertThat(run(6, new Operation.Open(ANN, 1000, "other", "replies"), new Operation.Renew(ANN, 30_000), RELEASE))
			.containsExactly("O", "O", "O");
		assertThat(stored(SESSION)).matches("7:\\d+:\\d+:replies:host");
	}

	@Test
	void tellingItsConnectionDoesNotProlongSession() {
		run(1, new Operation.Open(ANN, 5000, "host", "replies"));
		this.clock.advance(Duration.ofSeconds(1));
		run(2, ACQUIRE, RELEASE);
		assertThat(stored(SESSION)).startsWith("2:");
		assertThat(remainingMillis()).isEqualTo(4000);
	}

	@Test
	void foreignKeyFailsTheBatch() {
		redis.del(LeaseScript.KEY);
		redis.lpush(LeaseScript.KEY, "garbage");
		assertThatExceptionOfType(RedisCommandExecutionException.class).isThrownBy(() -> run(1, OPEN))
			.withMessageContaining("WRONGTYPE");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "garbage", "1e3", "-1", "14 ", "14 5", "14 5 1", "14 5 1 ", "14 5 x ann", "14 x 1 ann",
			"9007199254740992" })
	void valuesThatAreNotOursAreNoBaseForAGrant(String value) {
		redis.hset(LeaseScript.KEY, NAME, value);
		assertThat(run(1, OPEN, ACQUIRE, new Operation.Regrant(ANN, 1, "n", 5, 14), RELEASE)).containsExactly("O",
				"E WRONGVALUE", "E WRONGVALUE", "O");
		assertThat(stored(NAME)).isEqualTo(value);
	}

	@Test
	void sessionThatIsNotOursIsNoBaseForAGrant() {
		redis.hset(LeaseScript.KEY, SESSION, "garbage");
		assertThat(run(1, ACQUIRE)).containsExactly("E WRONGVALUE");
	}

	@Test
	void foreignStatusBeginsANewIncarnation() {
		redis.hset(LeaseScript.KEY, "node", "garbage");
		assertThat(run(1, OPEN, ACQUIRE).get(1)).asString().startsWith("Q ");
	}

	@Test
	void regrantOfTokenBeyondDoublesFails() {
		assertThat(run(1, OPEN, new Operation.Regrant(ANN, 1, "n", 1L << 53, 1L << 53))).containsExactly("O",
				"E WRONGVALUE");
	}

	@Test
	void fullMemoryFailsWhatNeedsMemoryOnly() {
		run(1, OPEN, ACQUIRE);
		redis.configSet("maxmemory", "1");
		assertThat(run(1, new Operation.Open(BOB, 1000, "b", "replies"), new Operation.Renew(ANN, 30_000)))
			.containsExactly("E OOM", "O");
		assertThat(run(1, RELEASE)).containsExactly("O");
		assertThat(stored(NAME)).isEqualTo("14");
	}

	@Test
	void namesThatNobodyNeedsAreSwept() {
		long now = this.clock.micros();
		long old = now - 61_000_000;
		run(1, OPEN, acquire(1, "held", old), acquire(2, "recent", now - 50_000_000));
		runInBatches(2000, (i) -> Stream.of(acquire(3, "n" + i, old + i), new Operation.Release(ANN, 3, "n" + i)));
		assertThat(redis.hlen(LeaseScript.KEY)).isLessThan(400);
		run(1, new Operation.Release(ANN, 2, "recent"));
		for (int i = 0; i < 40; i++) {
			run(1, new Operation.Renew(ANN, 30_000));
		}
		assertThat(redis.hkeys(LeaseScript.KEY)).containsExactlyInAnyOrder("node", "cause", "notes", SESSION, "n:held",
				"n:recent");
	}

	/** A token is a time in microseconds, from a clock that may count milliseconds. */
	@ParameterizedTest
	@ValueSource(ints = { 1, 64, 1000 })
	void fewNewNamesSweepWhateverTheDistanceOfTheirTokens(int distance) {
		long first = this.clock.micros() - 1_000_000;
		run(1, OPEN);
		long before = sweptPages();
		run(1, IntStream.range(0, 610)
			.mapToObj((i) -> acquire(1, "n" + i, first + (long) i * distance))
			.toArray(Operation[]::new));
		assertThat(sweptPages() - before).isEqualTo(10);
	}

	/**
	 * If all nodes swept for the same name, its caller would have to wait for a sweep.
	 */
	@Test
	void clockOfTheServerAlsoDecidesWhichNameSweeps() {
		long token = this.clock.micros();
		run(1, OPEN);
		long before = sweptPages();
		for (int i = 0; i < 61; i++) {
			run(1, acquire(1, "n" + i, token));
			this.clock.advance(Duration.ofNanos(1000));
		}
		assertThat(sweptPages() - before).isOne();
	}

	private static long sweptPages() {
		Matcher calls = Pattern.compile("cmdstat_hscan:calls=(\\d+)").matcher(redis.info("commandstats"));
		return calls.find() ? Long.parseLong(calls.group(1)) : 0;
	}

	@Test
	void sweptNamesLeaveTheirHighestFence() {
		long old = this.clock.micros() - 61_000_000;
		run(1, OPEN, acquire(1, "n", old), RELEASE, new Operation.Renew(ANN, 30_000));
		assertThat(redis.hexists(LeaseScript.KEY, NAME)).isFalse();
		assertThat(run(1, acquire(2, "n", old), acquire(2, "other", old - 1), acquire(2, "n", old + 1)))
			.containsExactly("S " + old, "S " + old, "+");
		this.clock.advance(Duration.ofMillis(1));
		assertThat(run("run-2", 2, new Operation.QueryStatus(0), new Operation.QueryOwner("n")).get(1))
			.isEqualTo("F " + (old + 1));
	}

	@Test
	void sessionsAndValuesAreSweptOnceTheyAreOver() {
		run(1, new Operation.Open(BOB, 1, "b", "replies"), OPEN, ACQUIRE,
				new Operation.SaveValue(ANN, 1, "n", "short", new SavedValue(5, 0, "text"), 1),
				new Operation.SaveValue(ANN, 1, "n", "long", new SavedValue(5, 0, "text"), 30_000));
		run(1, new Operation.Renew(ANN, 30_000));
		assertThat(redis.hkeys(LeaseScript.KEY)).contains("s:bob", "t:short/n");
		this.clock.advance(Duration.ofMillis(1));
		run(1, new Operation.Renew(ANN, 30_000));
		assertThat(redis.hkeys(LeaseScript.KEY)).containsExactlyInAnyOrder("node", "cause", "notes", SESSION, NAME,
				"t:long/n");
	}

	@Test
	void namesWithValuesAreSweptAsWell() {
		long old = this.clock.micros() - 61_000_000;
		run(1, OPEN);
		runInBatches(3000,
				(i) -> Stream.of(acquire(1, "n" + i, old + i),
						new Operation.SaveValue(ANN, 1, "n" + i, "t", new SavedValue(old, 0, "x"), 1),
						new Operation.Release(ANN, 1, "n" + i)));
		assertThat(redis.hlen(LeaseScript.KEY)).isLessThan(1000);
	}

	/** Runs the operations of twenty names in each millisecond. */
	private void runInBatches(int names, Function<Integer, Stream<Operation>> operations) {
		for (int first = 0; first < names; first += 20) {
			run(1, IntStream.range(first, first + 20).boxed().flatMap(operations).toArray(Operation[]::new));
			this.clock.advance(Duration.ofMillis(1));
		}
	}

	private static Operation acquire(long lease, String name, long token) {
		return new Operation.Acquire(ANN, lease, name, token, 1, false);
	}

	@ParameterizedTest
	@CsvSource({ "4, S 14", "5, +", "14, S 14", "15, +" })
	void strictRegrantGivesWayToTheTokensOfAnotherLease(long token, String answer) {
		SessionId former = new SessionId("former");
		run(1, OPEN, new Operation.Open(former, 60_000, "former", "replies"),
				new Operation.Regrant(former, 1, "n", 5, 14), new Operation.Close(former));

		assertThat(run(1, new Operation.Regrant(ANN, 1, "n", token, token, Operation.Regrant.Mode.STRICT)))
			.containsExactly(answer);
	}

	@Test
	void digestIsTheServersOwn() {
		assertThat(redis.scriptLoad(LeaseScript.SOURCE)).isEqualTo(LeaseScript.DIGEST);
	}

	@Test
	void hasTheNamesAndTheOrderOfTheRulesInJava() throws IOException {
		Path rules = Project.ROOT.resolve("lock-core/src/main/java/io/quorumlock/node");
		String java = Files.readString(rules.resolve("NodeRules.java"))
				+ Files.readString(rules.resolve("StatusRules.java"));
		List<String> functions = Pattern.compile("(?:private|final) NodeDecision (?!noting)(\\w+)\\(")
			.matcher(java)
			.results()
			.map((rule) -> "function " + rule.group(1).replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT) + "(")
			.toList();
		// A check runs the rule of an acquire, and only Redis has declarations
		assertThat(functions).hasSizeGreaterThan((int) Stream.of(Operation.class.getPermittedSubclasses())
			.filter((type) -> type.isRecord() && type != Operation.CheckGrant.class && type != Declaration.class)
			.count());
		assertThat(LeaseScript.SOURCE).containsSubsequence(functions);
	}

}
