package io.quorumlock.chaos;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.RealTime;

/**
 * Some nodes, some clients, the register they write to, and all that happens to them.
 */
@RealTime
final class ChaosRun implements AutoCloseable {

	/** What remains to be done when no more faults happen. */
	private static final Duration EPILOGUE = Duration.ofSeconds(4);

	private final long startedAt = System.nanoTime();

	private final long seed;

	private final Path logs;

	private final List<ChaosNode> nodes = new ArrayList<>();

	private final List<ClientRunner> runners = new ArrayList<>();

	private final WellBeing cluster;

	private final GuardedRegister register;

	/**
	 * Starts everything.
	 * @param seed decides which faults happen
	 * @param nodes how many nodes
	 * @param ownNetwork whether one client gets a network of its own
	 * @param logs where the clients' errors go
	 */
	ChaosRun(long seed, int nodes, boolean ownNetwork, Path logs) {
		this.seed = seed;
		this.logs = logs;
		this.cluster = new WellBeing(nodes, System::nanoTime);
		InetAddress address = ownNetwork ? new InetSocketAddress(0).getAddress() : InetAddress.getLoopbackAddress();
		this.register = new GuardedRegister(address, this.cluster);
		try {
			for (int i = 0; i < nodes; i++) {
				this.nodes.add(new ChaosNode(address));
			}
			for (int i = 0; i < ChaosSettings.CLIENTS; i++) {
				this.runners.add(new ClientRunner(i, this, ownNetwork && i == ChaosSettings.CUT_OFF_CLIENT));
			}
			this.runners.forEach(ClientRunner::launch);
		}
		catch (RuntimeException | Error ex) {
			close();
			throw ex;
		}
	}

	/**
	 * Lets faults happen for some time, ends the clients and looks what is left.
	 * @param length for how long
	 * @param kinds what may happen
	 */
	ChaosFigures suffer(Duration length, Set<FaultKind> kinds) throws InterruptedException {
		// Their processes have yet to start
		awaitProgress("at first");
		long left = length.minusNanos(System.nanoTime() - this.startedAt).minus(EPILOGUE).toMillis();
		List<PlannedFault> plan = FaultPlan.of(this.seed, this.nodes.size(), left, kinds);
		Map<FaultKind, Integer> faults;
		try (FaultPlanRunner nemesis = new FaultPlanRunner(new NodeFaults(this.nodes, this.cluster, this.seed),
				new ClientFaults(this.runners, this.register))) {
			faults = nemesis.carryOut(plan);
		}
		awaitProgress("after all faults");
		if (orphans() == 0) {
			throw new AssertionError("Whoever works has a session, so orphan keys could not be seen either");
		}
		this.runners.forEach(ClientRunner::stop);
		Await.until("the sessions of killed clients have ended", () -> orphans(), (last) -> last == 0);
		Duration taken = Duration.ofNanos(System.nanoTime() - this.startedAt);
		return ChaosFigures.of(taken, faults, this.register, orphans());
	}

	/**
	 * Waits until each client has got a lock that it had not before, and the role has a
	 * new leader.
	 */
	private void awaitProgress(String when) {
		long terms = this.register.terms();
		Await.until("a client becomes the leader " + when, () -> this.register.terms(), (last) -> last > terms);
		for (ClientRunner runner : this.runners) {
			long before = this.register.acquisitionsOf(runner.id());
			Await.until(runner.id() + " gets a lock " + when, () -> this.register.acquisitionsOf(runner.id()),
					(last) -> last > before);
		}
	}

	private long orphans() {
		return this.nodes.stream().mapToLong((node) -> OrphanKeys.count(node.server())).sum();
	}

	String uris(String host) {
		return this.nodes.stream().map((node) -> node.uri(host)).collect(Collectors.joining(","));
	}

	GuardedRegister register() {
		return this.register;
	}

	long seed() {
		return this.seed;
	}

	Path log(String client) {
		return this.logs.resolve(this.nodes.size() + "-nodes-" + client + ".log");
	}

	@Override
	public void close() {
		this.runners.forEach(ClientRunner::close);
		this.nodes.forEach(ChaosNode::close);
		this.register.close();
	}

}
