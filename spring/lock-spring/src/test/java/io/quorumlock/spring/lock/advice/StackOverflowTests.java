package io.quorumlock.spring.lock.advice;

import io.quorumlock.LeaseRequest;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The stack ends at every possible line, also during the first locks of a process.
 */
@RealTime
class StackOverflowTests {

	@ParameterizedTest
	@ValueSource(strings = { "same", "other", "between" })
	void noLockStaysTaken(String first) {
		try (RedisServer server = RedisServer.shared()) {
			// With both compilers, because each of them gives the frames other sizes
			try (ChildJvm process = ChildJvm.of(Recursion.class)
				.options(ChildJvm.QUICK)
				.options("-XX:TieredStopAtLevel=4", "-Xss400k")
				.arguments(server.uri(), first)
				.start("recursion", (line) -> !line.contains("overflows"))) {
				assertThat(process.reply()).isEqualTo("40 overflows, 0 locks left");
			}
		}
	}

	static class Recursion {

		private static Recursion proxy;

		public static void main(String[] arguments) throws InterruptedException {
			try (QuorumLockManager locks = connect(arguments[0])) {
				proxy = LockedProxies.of(locks, new Recursion());
				int overflows = 0;
				for (int offset = 0; offset < 40; offset++) {
					try {
						below(offset, switch (arguments[1]) {
							case "same" -> () -> proxy.again(0, 0);
							case "other" -> () -> proxy.again(0, 1);
							default -> Recursion::between;
						});
					}
					catch (StackOverflowError ex) {
						overflows++;
					}
				}
				locks.acquire(LeaseRequest.of("level", "0")).close();
				Await.until("all are released", () -> EngineAccess.queued(locks.engine()), (seen) -> seen == 0);
				System.out
					.println(overflows + " overflows, " + locks.engine().monitor().locks().size() + " locks left");
			}
		}

		private static QuorumLockManager connect(String uri) {
			QuorumSettings usual = QuorumSettings.defaults("application", "recursion", 1);
			return RedisLocks.builder()
				.nodes(uri)
				.settings(new QuorumSettings(usual.namespace(), usual.instanceId(), 1, TestTimeouts.LEASE_TIME,
						TestTimeouts.LIMIT, null, TestTimeouts.NODE_TIMEOUT, TestTimeouts.NODE_TIMEOUT, usual.drift(),
						usual.retry(), TestTimeouts.LEASE_TIME))
				.nodeSettings(RedisNodeSettings.defaults()
					.withNodeTimeout(TestTimeouts.NODE_TIMEOUT)
					.withPatience(TestTimeouts.LIMIT, TestTimeouts.LIMIT))
				.connect();
		}

		private static void below(int frames, Runnable task) {
			if (frames == 0) {
				task.run();
			}
			else {
				below(frames - 1, task);
			}
		}

		private static void between() {
			proxy.once(0);
			below(40, Recursion::between);
		}

		@DistributedLock(name = "level", key = "#level")
		void again(int level, int step) {
			proxy.again(level + step, step);
		}

		@DistributedLock(name = "level", key = "#level")
		void once(int level) {
		}

	}

}
