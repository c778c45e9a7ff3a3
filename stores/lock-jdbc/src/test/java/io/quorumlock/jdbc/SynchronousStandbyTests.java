package io.quorumlock.jdbc;

import java.time.Duration;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A save waits for a synchronous standby server, but not for so long that locks are lost.
 */
@RealTime
class SynchronousStandbyTests {

	@Test
	void missingStandbyFailsSavesAndNothingElse() throws InterruptedException {
		try (PostgresServer server = PostgresServer.start()) {
			server.execute("alter database postgres set client_min_messages = error");
			try (QuorumLockManager locks = JdbcLocks.connect(PatientSettings.of("shop", "one", 1), server.dataSource(),
					JdbcNodeSettings.defaults()); Lease lease = locks.acquire(LeaseRequest.of("import"))) {
				waitFor(server, "missing");
				Await.until("a save is not confirmed", () -> save(lease), (result) -> !result.equals("saved"));
				assertThat(save(lease)).contains("the synchronous standby has not confirmed the save");
				locks.acquire(LeaseRequest.of("other")).close();
				assertThat(lease.isHeld()).isTrue();
				waitFor(server, "");
				Await.until("a save is confirmed", () -> save(lease), "saved"::equals);
			}
		}
	}

	private static String save(Lease lease) {
		try {
			lease.checkpoint("page").save("17", Duration.ofDays(1));
			return "saved";
		}
		catch (QuorumUnavailableException ex) {
			return ex.getMessage();
		}
	}

	private static void waitFor(PostgresServer server, String standby) {
		server.execute("alter system set synchronous_standby_names = '" + standby + "'");
		server.execute("select pg_reload_conf()");
	}

}
