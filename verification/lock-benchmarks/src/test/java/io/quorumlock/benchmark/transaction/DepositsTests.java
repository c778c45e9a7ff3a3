package io.quorumlock.benchmark.transaction;

import java.time.Duration;

import io.quorumlock.benchmark.load.Keys;
import io.quorumlock.benchmark.load.RemoteRunner;
import io.quorumlock.benchmark.load.Store;
import io.quorumlock.benchmark.versions.LibraryVersion;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Tests that the benchmark measures locks that work, and notices one that does not. */
@RealTime
class DepositsTests {

	@Test
	void everyLockKeepsAllDepositsToOneAccountAndNoLockLosesSome() {
		try (PostgresServer server = PostgresServer.start();
				RemoteRunner jvm = new RemoteRunner(Deposits.class, LibraryVersion.PRESENT)) {
			for (Guard guard : Guard.of(Store.POSTGRESQL, Traffic.ONE_KEY)) {
				deposit(jvm, guard, server);
			}
			assertThatIllegalStateException().isThrownBy(() -> deposit(jvm, Guard.NONE, server))
				.withMessageContaining("A contestant has failed");
		}
	}

	private static void deposit(RemoteRunner jvm, Guard guard, PostgresServer server) {
		jvm.run(Deposits.task(Traffic.ONE_KEY, Keys.NEW, guard.ordinal(), guard, server.url(), server.url()),
				Duration.ofSeconds(1));
		jvm.disconnect();
	}

}
