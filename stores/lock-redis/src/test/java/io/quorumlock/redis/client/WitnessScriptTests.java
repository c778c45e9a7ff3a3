package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.lettuce.core.RedisURI;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Declaration;
import io.quorumlock.node.Declaration.Rival;
import io.quorumlock.node.Declaration.Use;
import io.quorumlock.node.Operation;
import io.quorumlock.node.RedisProcess;
import io.quorumlock.node.SessionId;
import io.quorumlock.redis.script.BatchCodec;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedRedisNode;
import io.quorumlock.simulation.World;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The operation of {@code witness-rules.lua} and its codec, on a server whose clock the
 * test controls.
 */
class WitnessScriptTests {

	private static final String HASH = LeaseScript.KEY + ":servers";

	private static final long GUARD = 30_000;

	private static final RedisProcess FORMER = new RedisProcess("a1", "0001");

	private static final RedisProcess NEXT = new RedisProcess("a1", "0002");

	private final SplittableRandom random = new SplittableRandom(Cases.seed());

	private final BatchCodec codec = new BatchCodec(PatientNodes.settings(), "");

	private final RedisServer server = RedisServer.start();

	private final ScriptNode node = new ScriptNode(RedisURI.create(this.server.uri()));

	private long number;

	@AfterEach
	void close() {
		this.node.close();
		this.server.close();
	}

	/** The script names any rival, and so is compared only on whether there is one. */
	@Test
	void scriptFindsTheSameDisputesAsTheSimulation() {
		World world = new World(1);
		SimulatedRedisNode simulated = new SimulatedRedisNode(new SimulatedClock(world, 1, 0));
		int disputes = 0;
		int steps = Cases.count(1000, 30_000);
		for (int step = 1; step <= steps; step++) {
			Declaration declaration = anyDeclaration(step);
			List<RedisProcess> expected = disputed(simulated.run(List.of(declaration), 1).get(0));
			assertThat(disputed(ask(declaration).get(0))).as("step %d with the seed %d", step, Cases.seed())
				.isEqualTo(expected);
			disputes += expected.isEmpty() ? 0 : 1;
			Duration pause = Duration.ofMillis(1 + this.random.nextInt(4000));
			this.node.clock.advance(pause);
			world.runFor(pause.toNanos());
			if (this.random.nextInt(100) == 0) {
				this.node.restart();
				simulated.restart();
			}
		}
		assertThat(disputes).isBetween(steps / 10, steps * 9 / 10);
	}

	@Test
	void rivalIsTheInstanceThatWasConnectedLast() {
		declare("killed", new Use(FORMER, 0));
		declare("stays", new Use(FORMER, 9000));
		this.node.clock.advance(Duration.ofSeconds(2));
		assertThat(declare("moved", new Use(NEXT, 0))).containsExactly(new Rival(NEXT, "host killed", 2000, 28_000));

		assertThat(declare("stays", new Use(FORMER, 0))).containsExactly(new Rival(FORMER, "host moved", 0, GUARD));
		this.node.clock.advance(Duration.ofSeconds(1));
		assertThat(declare("moved", new Use(NEXT, 0))).containsExactly(new Rival(NEXT, "host stays", 1000, 29_000));
	}

	@Test
	void onlyTheBeginningAndTheEndOfADisputeAreAnnounced() {
		declare("ann", new Use(FORMER, 0));
		declare("bob", new Use(FORMER, 0));
		long before = calls("publish");
		declare("ann", new Use(NEXT, 0));
		declare("bob", new Use(FORMER, 0));
		assertThat(calls("publish") - before).isOne();
		declare("bob", new Use(NEXT, 0));
		declare("ann", new Use(NEXT, 0));
		assertThat(calls("publish") - before).isEqualTo(2);
	}

	@Test
	void repeatedDeclarationsDoNotReadThoseOfTheWholeFleet() {
		declare("moved", new Use(NEXT, 0), new Use(new RedisProcess("b2", "0003"), 0));
		declare("stays", new Use(FORMER, 0));
		long before = calls("hgetall");
		for (int i = 0; i < 50; i++) {
			assertThat(declare("other" + i, new Use(NEXT, 0), new Use(new RedisProcess("b2", "0003"), 0))).hasSize(1);
		}
		assertThat(calls("hgetall")).isEqualTo(before);
	}

	@Test
	void endedDeclarationsAreRemovedButNoOtherData() {
		declare("killed", new Use(new RedisProcess("b2", "0003"), 0));
		declare("stopped", new Use(FORMER, 0));
		declare("stopped");
		this.server.execute("HSET " + HASH + " order 17");
		this.node.clock.advance(Duration.ofMinutes(1));
		declare("runs", new Use(FORMER, 0));
		Map<String, String> fields = this.node.redis().hgetall(HASH).toCompletableFuture().join();
		assertThat(fields).containsOnlyKeys("i:runs", "p:a1", "swept", "order");
	}

	@Test
	void declarationFromAClockThatWasAheadDoesNotLast() {
		declare("ann", new Use(FORMER, 0));
		this.node.clock.advance(Duration.ofHours(1));
		declare("killed", new Use(FORMER, 0));
		this.node.clock.advance(Duration.ofMinutes(-59));
		assertThat(declare("ann", new Use(NEXT, 0))).isEmpty();
	}

	@Test
	void declarationWorksIfMemoryIsShortButLetsNoSessionOpen() {
		declare("ann", new Use(FORMER, 0));
		this.server.execute("CONFIG SET maxmemory 1");
		List<Answer> answers = ask(new Declaration("bob", 1, "bob", GUARD, List.of(new Use(NEXT, 0))),
				new Operation.Open(new SessionId("bob"), GUARD, "bob", "replies"));
		assertThat(disputed(answers.get(0))).containsExactly(NEXT);
		assertThat(answers.get(1)).isInstanceOf(Answer.Failed.class);
	}

	@Test
	void lateDeclarationIsIgnored() {
		ask(new Declaration("ann", 2, "ann", GUARD, List.of(new Use(NEXT, 0))));
		ask(new Declaration("ann", 1, "ann", GUARD, List.of(new Use(FORMER, 0))));
		assertThat(declare("bob", new Use(NEXT, 0))).isEmpty();
	}

	private Declaration anyDeclaration(int step) {
		// Most instances are on the process of the moment, and some are still on the last
		List<Use> uses = Stream
			.generate(() -> new Use(
					new RedisProcess("a" + this.random.nextInt(2),
							Integer.toHexString(step / 60 + ((this.random.nextInt(25) == 0) ? 0 : 1))),
					this.random.nextBoolean() ? 0 : this.random.nextLong(GUARD + 1000)))
			.limit(this.random.nextInt(4))
			.toList();
		String id = "id" + this.random.nextInt(6);
		return new Declaration(id, step, "host " + id, GUARD / this.random.nextInt(1, 3), uses);
	}

	private List<Rival> declare(String id, Use... uses) {
		return ((Answer.Rivals) ask(new Declaration(id, ++this.number, "host " + id, GUARD, List.of(uses))).get(0))
			.rivals();
	}

	private List<Answer> ask(Operation... operations) {
		return ((BatchResult.Answered) this.node.submit(this.codec, 1, List.of(operations))).answers();
	}

	private static List<RedisProcess> disputed(Answer answer) {
		return ((Answer.Rivals) answer).rivals().stream().map(Rival::of).toList();
	}

	private long calls(String command) {
		String statistics = this.node.redis().info("commandstats").toCompletableFuture().join();
		Matcher calls = Pattern.compile("cmdstat_" + command + ":calls=(\\d+)").matcher(statistics);
		return calls.find() ? Long.parseLong(calls.group(1)) : 0;
	}

}
