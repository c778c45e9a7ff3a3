package io.quorumlock.jdbc;

import java.time.Duration;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresServer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A session that expires before its instance expects it, as it does when the clock of the
 * server is stepped.
 */
class ExpiredSessionTests {

	@Test
	void holderIsToldLongBeforeItsNextRenewal() throws InterruptedException {
		LeaseRequest request = LeaseRequest.of("orders");
		try (PostgresServer server = PostgresServer.start();
				QuorumLockManager former = JdbcLocks.connect("shop", server.dataSource());
				QuorumLockManager next = JdbcLocks.connect("shop", server.dataSource())) {
			Lease lease = former.acquire(request);
			Await.until("it listens",
					() -> !server
						.query("select 1 from pg_locks where locktype = 'advisory' and "
								+ "(classid::bigint << 32 | objid::bigint) = hashtextextended('births', 0)")
						.isEmpty());
			server.execute("update lock_session set expires_at = expires_at - 60000 where id <> ''");
			next.acquire(request).close();
			Await.until("the holder knows", Duration.ofSeconds(5), () -> !lease.isHeld());
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(lease::ensureHeld);
		}
	}

}
