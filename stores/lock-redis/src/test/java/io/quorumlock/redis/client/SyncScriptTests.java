package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.lettuce.core.RedisURI;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedState;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SyncOperation;
import io.quorumlock.redis.script.BatchCodec;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedRedisNode;
import io.quorumlock.simulation.World;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The operations of {@code sync-rules.lua} and their codec, on a server whose clock the
 * test controls.
 */
class SyncScriptTests {

	private static final String[] PIECES = { "a", "/", " ", "%", "%25", "%0A", "\t", "\n", "\nt\t", "\r", "\0", "+",
			"\u00e9", "\ud83d\ude00" };

	private static final List<String> NAMESPACES = List.of("shop", "shop2", "");

	private final SplittableRandom random = new SplittableRandom(Cases.seed());

	private final BatchCodec codec = new BatchCodec(PatientNodes.settings(), "");

	private final RedisServer server = RedisServer.shared();

	private final ScriptNode node = new ScriptNode(RedisURI.create(this.server.uri()));

	@BeforeEach
	void letVote() {
		this.server.flushAll();
		ask(new Operation.QueryStatus(0));
	}

	@AfterEach
	void close() {
		this.node.close();
		this.server.close();
	}

	@Test
	void scriptAnswersRandomOperationsAsTheSimulationDoes() {
		World world = new World(1);
		SimulatedRedisNode simulated = new SimulatedRedisNode(new SimulatedClock(world, 1, 0));
		Function<Operation, Answer> model = (operation) -> simulated.run(List.of(operation), 1).get(0);
		List<String> names = Stream.generate(() -> any(NAMESPACES) + "/" + anyText()).limit(150).toList();
		for (int step = 1; step <= Cases.count(300, 10_000); step++) {
			Operation operation = anyOperation(names, step);
			assertThat(ask(operation)).as("%s with the seed %d", operation, Cases.seed())
				.isEqualTo(model.apply(operation));
			Duration pause = Duration.ofMillis(this.random.nextInt(3));
			this.node.clock.advance(pause);
			world.runFor(pause.toNanos());
			if (step % 20 == 0) {
				assertThat(scan(this::ask)).as("the state with the seed %d", Cases.seed()).isEqualTo(scan(model));
			}
		}
		assertThat(scan(this::ask).values()).isNotEmpty();
	}

	@Test
	void raisingAFenceKeepsTheGrantAndRefusesLowerTokens() {
		SessionId session = new SessionId("ann");
		long token = this.node.clock.micros();
		ask(new Operation.Open(session, 30_000, "ann", "reply"));
		ask(new Operation.Acquire(session, 1, "shop/held", token, 1, false));
		merge(new SavedState(Map.of(), Map.of("shop/held", token + 5, "shop/free", token + 7), token + 2));
		assertThat(ask(new Operation.QueryOwner("shop/held")))
			.isEqualTo(new Answer.Taken(30_000, token, token + 5, "ann"));
		assertThat(ask(new Operation.Acquire(session, 2, "shop/free", token + 7, 1, false)))
			.isEqualTo(new Answer.Stale(token + 7));
		assertThat(ask(new Operation.Acquire(session, 3, "shop/swept", token + 1, 1, false)))
			.isEqualTo(new Answer.Stale(token + 2));
	}

	@Test
	void damagedFieldsAreNeitherCopiedNorOverwritten() {
		this.server
			.execute("HSET " + LeaseScript.KEY + " t:page/shop/a junk n:shop/a junk n:shop/b 99999999999999999999");
		Answer.Saved saved = new Answer.Saved(new SavedValue(5, 0, "17"), 1000);
		merge(new SavedState(Map.of("page/shop/a", saved, "page/shop/c", saved), Map.of("shop/a", 5L), 0));
		assertThat(scan(this::ask)).isEqualTo(new SavedState(Map.of("page/shop/c", saved), Map.of(), 0));
		assertThat(ask(new Operation.QueryValue("shop/c", "page"))).isEqualTo(saved);
	}

	@Test
	void recordOutlastsARestartWhichBeginsAnotherIncarnation() {
		ask(new SyncOperation.WriteRecord("shop", "1 2 3"));
		Answer.SyncStatus before = record("shop");
		assertThat(before.voting()).isTrue();
		assertThat(record("shop2").text()).isEmpty();
		this.node.clock.advance(Duration.ofSeconds(1));
		this.node.restart();
		long now = this.node.clock.micros();
		assertThat(record("shop")).isEqualTo(new Answer.SyncStatus(now, now, false, "1 2 3"));
		ask(new SyncOperation.WriteRecord("shop", ""));
		assertThat(this.server.execute("HEXISTS " + LeaseScript.KEY + " sync:shop")).isEqualTo(":0");
	}

	@Test
	void claimDoesNotOutlastAClockThatIsSetBack() {
		ask(new SyncOperation.Claim("shop", "ann", 10_000));
		this.node.clock.advance(Duration.ofHours(-1));
		assertThat(ask(new SyncOperation.Claim("shop", "bob", 10_000))).isEqualTo(new Answer.Ok());
	}

	@ParameterizedTest
	@ValueSource(strings = { "O", "P", "P 1 0", "P 1 x 0", "P 1 0 0\n", "P 1 0 0\nt\ta\t1\t0\t1", "P 1 0 0\nn\ta\t-1",
			"K 1 1", "K 1 1 2 " })
	void malformedReplyCountsAsNoAnswer(String reply) {
		for (Operation operation : List.of(new SyncOperation.Scan("shop", "0"), new SyncOperation.ReadRecord("shop"))) {
			assertThat(this.codec.decode(List.of(operation), List.of(reply))).isInstanceOf(Answer.Unanswered.class);
		}
	}

	private Operation anyOperation(List<String> names, int step) {
		List<String> ids = Stream.generate(() -> any(List.of("page/", "@runs:job/")) + any(names)).limit(5).toList();
		Map<String, Answer.Saved> values = new HashMap<>();
		ids.forEach((id) -> values.put(id,
				new Answer.Saved(
						new SavedValue(step / 100 + this.random.nextLong(1, 3), this.random.nextInt(3), anyText()),
						this.random.nextInt(1, 200))));
		return switch (this.random.nextInt(4)) {
			case 0 ->
				new SyncOperation.Claim(any(NAMESPACES), any(List.of("ann", "bob")), 10L * this.random.nextInt(3));
			case 1 -> new SyncOperation.Fetch(ids);
			default ->
				new SyncOperation.Merge(new SavedState(values, Map.of(any(names), this.random.nextLong(3L * step)),
						this.random.nextInt(step)), this.node.clock.micros() / 1000 - this.random.nextInt(20));
		};
	}

	private static SavedState scan(Function<Operation, Answer> node) {
		Map<String, Answer.Saved> values = new TreeMap<>();
		Map<String, Long> tokens = new TreeMap<>();
		String cursor = Operation.ListHeld.BEGINNING;
		while (true) {
			Answer.StatePage page = (Answer.StatePage) node.apply(new SyncOperation.Scan("shop", cursor));
			values.putAll(page.state().values());
			tokens.putAll(page.state().highestTokens());
			cursor = page.next();
			if (cursor.equals(Operation.ListHeld.BEGINNING)) {
				return new SavedState(values, tokens, page.state().sweptToken());
			}
		}
	}

	private Answer.SyncStatus record(String namespace) {
		return (Answer.SyncStatus) ask(new SyncOperation.ReadRecord(namespace));
	}

	private void merge(SavedState state) {
		assertThat(ask(new SyncOperation.Merge(state, this.node.clock.micros() / 1000))).isEqualTo(new Answer.Ok());
	}

	private Answer ask(Operation operation) {
		return this.node.submit(this.codec, 1, List.of(operation)).answer(0);
	}

	private String anyText() {
		return Stream.generate(() -> any(List.of(PIECES))).limit(this.random.nextInt(5)).collect(Collectors.joining());
	}

	private <T> T any(List<T> list) {
		return list.get(this.random.nextInt(list.size()));
	}

}
