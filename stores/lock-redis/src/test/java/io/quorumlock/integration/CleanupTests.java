package io.quorumlock.integration;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Closed instances leave nothing behind, neither on the nodes nor in the JVM.
 */
class CleanupTests {

	@Test
	void closedInstancesLeaveNoSessionNoOwnerAndNoThread() throws Exception {
		Set<Thread> before = lockThreads();
		try (RedisQuorum quorum = RedisQuorum.shared(3)) {
			List<Lease> held = new ArrayList<>();
			try (Instance two = Instance.start("two", quorum)) {
				try (Instance one = Instance.start("one", quorum)) {
					one.election().campaign(ChildCommands.ROLE);
					two.election().campaign(ChildCommands.ROLE);
					for (int i = 0; i < 20; i++) {
						one.manager().acquire(LeaseRequest.of("released", "key-" + i)).close();
						held.add(two.manager().acquire(LeaseRequest.of("held", "key-" + i)));
					}
					CompletableFuture<Lease> waiting = one.manager()
						.acquireAsync(LeaseRequest.of("held", "key-1"))
						.toCompletableFuture();
					assertThat(waiting).isNotDone();
					Await.until("one leads", () -> !one.events().terms().isEmpty() || !two.events().terms().isEmpty());
				}
				held.forEach(Lease::close);
			}
			quorum.servers().forEach(CleanupTests::assertClean);
		}
		Await.until("callback threads have ended", () -> before.containsAll(lockThreads()));
	}

	private static void assertClean(RedisServer server) {
		try (Keyspace keyspace = Keyspace.of(server)) {
			// A session that was not closed would last for an hour
			Await.until("no session is left", () -> keyspace.sessions(), (seen) -> seen.isEmpty());
			assertThat(keyspace.names()).hasSizeGreaterThan(35).noneMatch(keyspace::hasOwner);
		}
	}

	private static Set<Thread> lockThreads() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> thread.getName().startsWith("lock-"))
			.collect(Collectors.toSet());
	}

}
