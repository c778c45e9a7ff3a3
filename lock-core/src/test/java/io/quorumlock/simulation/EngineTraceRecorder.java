package io.quorumlock.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.stream.Stream;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.quorum.engine.Production;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Test;

/**
 * Writes the traces of random histories of the engine into the directory
 * {@code -Dtraces}. Run it before and after a refactoring, and compare the directories. A
 * trace has each batch and each answer with its instant.
 */
@OpenEnded
class EngineTraceRecorder {

	private static final List<String> ELEMENTS = List.of("x", "y", "z");

	@Test
	void record() throws IOException {
		record("engine", new Production());
		record("roll-call", new RollCallHistories());
		record("read-write", new ReadWriteHistories());
		record("node-change", new NodeChangeHistories());
		record("moving-server", new MovingServerHistories());
		record("array-keys", EngineTraceRecorder::traceArrayKeys);
	}

	private static void record(String name, Variant variant) throws IOException {
		record(name, (seed) -> new Simulation(variant).trace(variant.plan(seed)));
	}

	private static void record(String name, LongFunction<List<String>> traces) throws IOException {
		Path directory = Files.createDirectories(Path.of(System.getProperty("traces", "target/engine-traces")));
		for (int i = 0; i < Integer.getInteger("histories", 50); i++) {
			long seed = Cases.seed() + i;
			Files.write(directory.resolve(name + "-" + seed + ".txt"), traces.apply(seed));
		}
	}

	/**
	 * Mixes calls for array keys with calls that lock the elements as version 0.3 does,
	 * because no simulation has them. Nodes stop meanwhile, and health is checked.
	 */
	private static List<String> traceArrayKeys(long seed) {
		Trace trace = new Trace();
		Cluster cluster = new Cluster(new World(seed, trace), 3);
		List<Client> clients = Stream.generate(cluster::client).limit(3).toList();
		SplittableRandom random = new SplittableRandom(seed);
		List<Call> calls = new ArrayList<>();
		for (int step = 0; step < 200; step++) {
			Client client = clients.get(random.nextInt(clients.size()));
			SimulatedHost host = cluster.host(random.nextInt(3));
			switch (random.nextInt(20)) {
				case 0 -> host.stop();
				case 1, 2 -> cluster.hosts().forEach(SimulatedHost::go);
				case 3 -> client.manager().health();
				case 4, 5, 6, 7, 8, 9, 10 -> calls.add(call(client, (seed % 4 == 0) ? 2 : 1, random));
				default -> end(calls, random, cluster.world());
			}
			cluster.pass(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 3 : 600)));
		}
		return trace.lines();
	}

	private static Call call(Client client, int permits, SplittableRandom random) {
		List<String> elements = ELEMENTS.subList(random.nextInt(2), 2 + random.nextInt(2));
		Duration wait = Duration.ofSeconds(random.nextInt(4));
		boolean isOfOldVersion = random.nextInt(3) == 0;
		LockName lock = LockName.of("files", isOfOldVersion ? elements : List.of("A" + random.nextInt(3)));
		return new Call(client, LeaseRequest.of(lock).withPermits(permits), isOfOldVersion ? List.of() : elements,
				wait);
	}

	private static void end(List<Call> calls, SplittableRandom random, World world) {
		if (calls.isEmpty()) {
			return;
		}
		Call call = calls.get(random.nextInt(calls.size()));
		if (call.result() != null || random.nextInt(5) == 0) {
			world.note(() -> "the call ends with " + call.result());
			calls.remove(call);
			call.cancel();
			if (call.result() instanceof AcquireResult.Acquired acquired) {
				acquired.lease().release();
			}
		}
	}

}
