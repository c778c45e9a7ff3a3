package io.quorumlock.jdbc.node;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A session that expires before its instance expects it, as it does when the clock of the
 * server is stepped.
 */
@Tag("gate")
class ExpiredSessionTests {

	/**
	 * The next renewal is due only after the test's time limit, so only a message can
	 * tell the holder.
	 */
	@Test
	void holderIsToldLongBeforeItsNextRenewal() throws InterruptedException {
		LeaseRequest request = LeaseRequest.of("orders");
		try (PostgresDatabase database = PostgresDatabase.create();
				QuorumLockManager former = Managers.connect(database.dataSource());
				QuorumLockManager next = Managers.connect(database.dataSource())) {
			Lease lease = former.acquire(request);
			Await
				.until("it listens",
						() -> !database.query("select 1 from pg_locks where locktype = 'advisory' and "
								+ "pid in (select pid from pg_stat_activity where datname = current_database()) and "
								+ "(classid::bigint << 32 | objid::bigint) = hashtextextended('births', 0)")
							.isEmpty());
			database.execute("update lock_session set expires_at = 0 where id <> ''");
			next.acquire(request).close();
			Await.until("the holder knows", () -> !lease.isHeld());
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(lease::ensureHeld);
		}
	}

}
