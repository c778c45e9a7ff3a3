package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.lettuce.core.RedisURI;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.engine.EngineAssembly;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.redis.script.BatchCodec;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedProcess;
import io.quorumlock.simulation.World;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What the roll call costs while nothing happens. Engines in virtual time use a real
 * server.
 */
class IdleCostTests {

	private final World world = new World(1);

	private int batches;

	@Test
	void idleInstanceSendsOneBatchEveryTenSeconds() {
		try (RedisServer server = RedisServer.shared();
				ScriptNode script = new ScriptNode(RedisURI.create(server.uri()))) {
			server.flushAll();
			List<LockEngine> engines = Stream.of("a", "b", "c").map((instance) -> start(instance, script)).toList();
			this.world.runFor(Duration.ofSeconds(65).toNanos());
			assertThat(engines).allMatch((engine) -> engine.rollCall().isKnown());
			this.batches = 0;
			this.world.runFor(Duration.ofSeconds(100).toNanos());
			assertThat(this.batches).isEqualTo(10 * engines.size());
		}
	}

	private LockEngine start(String instance, ScriptNode script) {
		SimulatedProcess process = new SimulatedProcess(instance, this.world, new SimulatedClock(this.world, 1, 0));
		return new EngineAssembly(List.of(new CountingNode(script, process)),
				QuorumSettings.defaults("shop", instance, 1), process.clock(), process, process, process)
			.engine();
	}

	private final class CountingNode implements LeaseNode {

		private final BatchCodec codec = new BatchCodec(RedisNodeSettings.defaults(), "");

		private final ScriptNode script;

		private final SimulatedProcess process;

		CountingNode(ScriptNode script, SimulatedProcess process) {
			this.script = script;
			this.process = process;
		}

		@Override
		public String name() {
			return "redis";
		}

		@Override
		public boolean usesRollCall() {
			return true;
		}

		@Override
		public void submit(List<Operation> operations, Consumer<BatchResult> result) {
			IdleCostTests.this.batches++;
			long behind = this.process.clock().wallMicros() - this.script.clock.micros();
			this.script.clock.advance(Duration.ofNanos(behind * 1000));
			BatchResult answers = this.script.submit(this.codec, 1, operations);
			this.process.execute(() -> result.accept(answers));
		}

		@Override
		public void subscribe(String channel, Consumer<String> messages) {
		}

	}

}
