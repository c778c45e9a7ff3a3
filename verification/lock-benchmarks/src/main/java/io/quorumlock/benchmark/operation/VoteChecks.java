package io.quorumlock.benchmark.operation;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.assembly.LockAssembly;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.redis.RedisAddress;
import io.quorumlock.redis.client.RedisNodes;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;

import org.springframework.util.Assert;

/**
 * Measures what the checks of the votes cost an instance that holds many locks on three
 * nodes. Two such instances, one with and one without the checks, have servers of their
 * own, and take short locks in turn.
 */
final class VoteChecks {

	private static final int HELD = Scale.of(10_000);

	private static final int IDLE_SECONDS = Scale.of(60);

	private static final long INTERVAL_NANOS = 2_000_000;

	private VoteChecks() {
	}

	static Figures measure() throws IOException, InterruptedException {
		Figures table = new Figures("Checks", "Short lock, median [ms]", "99th percentile [ms]",
				"Requests to an idle node [kB per second]", "Load of an idle node [% of a core]");
		try (Subject without = new Subject(false); Subject with = new Subject(true)) {
			List<Subject> both = List.of(without, with);
			lockInTurn(both, Duration.ofSeconds(Scale.of(30)));
			both.forEach((subject) -> subject.nanos.clear());
			lockInTurn(both, Duration.ofSeconds(Scale.of(90)));

			double[] before = { without.cpuSeconds(), with.cpuSeconds() };
			both.forEach((subject) -> subject.server().execute("CONFIG RESETSTAT"));
			TimeUnit.SECONDS.sleep(IDLE_SECONDS);

			for (int i = 0; i < both.size(); i++) {
				Subject subject = both.get(i);
				table.add("%s | %.2f | %.1f | %.1f | %.1f", (i == 0) ? "Without" : "With",
						Figures.millisAt(50, subject.nanos), Figures.millisAt(99, subject.nanos),
						RedisInfo.sum(subject.server(), "total_net_input_bytes") / 1e3 / IDLE_SECONDS,
						(subject.cpuSeconds() - before[i]) * 100 / IDLE_SECONDS);
				Assert.state(subject.held.stream().allMatch(Lease::isHeld), "A held lock was lost");
			}
		}
		return table;
	}

	private static void lockInTurn(List<Subject> subjects, Duration duration) throws InterruptedException {
		long start = System.nanoTime();
		for (int call = 0; call < duration.toNanos() / INTERVAL_NANOS; call++) {
			LockSupport.parkNanos(start + call * INTERVAL_NANOS - System.nanoTime());
			Subject subject = subjects.get(call % subjects.size());
			long begun = System.nanoTime();
			subject.locks.acquire(LeaseRequest.of("short", "" + call % 1000)).close();
			subject.nanos.add(System.nanoTime() - begun);
		}
	}

	/** An instance with its servers. */
	private static final class Subject implements AutoCloseable {

		private final RedisQuorum quorum = RedisQuorum.start(3);

		private final List<Lease> held = new ArrayList<>();

		private final List<Long> nanos = new ArrayList<>();

		private final QuorumLockManager locks;

		Subject(boolean checks) throws InterruptedException {
			LockAssembly assembly = new LockAssembly(QuorumSettings.defaults("shop", "one", 2));
			RedisNodes nodes = RedisNodes.connect(this.quorum.uris().stream().map(RedisAddress::of).toList(),
					RedisNodeSettings.defaults(),
					NodeSetGuardSettings.of(assembly.member(), LeaseScript.format(1), 2, true));
			this.locks = assembly.onNodes(nodes.all().stream().map((node) -> checked(node, checks)).toList(),
					nodes.timers(), nodes::close);
			while (this.held.size() < HELD) {
				this.held.add(this.locks.acquire(LeaseRequest.of("held", "" + this.held.size())));
			}
		}

		private static LeaseNode checked(LeaseNode node, boolean checks) {
			return (LeaseNode) Proxy.newProxyInstance(LeaseNode.class.getClassLoader(),
					new Class<?>[] { LeaseNode.class },
					(proxy, method, arguments) -> method.getName().equals("mayLoseGrantsUnnoticed") ? (Object) checks
							: method.invoke(node, arguments));
		}

		RedisServer server() {
			return this.quorum.server(0);
		}

		double cpuSeconds() throws IOException {
			return RedisInfo.sum(server(), "used_cpu_user", "used_cpu_sys");
		}

		@Override
		public void close() {
			this.held.forEach(Lease::release);
			this.locks.close();
			this.quorum.close();
		}

	}

}
