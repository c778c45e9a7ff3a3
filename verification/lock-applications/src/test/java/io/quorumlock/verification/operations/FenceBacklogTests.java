package io.quorumlock.verification.operations;

import java.sql.SQLException;
import java.util.List;

import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.transaction.FenceCleanup;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Applications with small pools find a large backlog in their fence table. */
@RealTime
class FenceBacklogTests {

	private static final int ROWS = 200_000;

	@Installed("mariadbd")
	@ParameterizedTest
	@ValueSource(strings = { "postgresql", "mariadb" })
	void backlogIsRemovedOnceAndNoTransactionFails(String product) throws SQLException {
		try (FenceBacklog database = new FenceBacklog(product, ROWS);
				Warnings warnings = new Warnings(FenceCleanup.class)) {
			List<FencedShop> shops;
			// On a slow machine, the cleanup could end while the second shop starts
			try (FencedShop first = new FencedShop(database.url()).suspendCleanup().beginBooking();
					FencedShop second = new FencedShop(database.url(), "spring.datasource.hikari.maximum-pool-size=1")
						.suspendCleanup()
						.beginBooking()) {
				shops = List.of(first, second);
				shops.forEach(FencedShop::resumeCleanup);
				Await.sparinglyUntil("the cleanup has begun", () -> !database.claim().isEmpty());
				long before = second.booked.get();
				Await.sparinglyUntil("the cleanup has ended", database::isCleaned);
				assertThat(second.booked.get()).isGreaterThan(before);
			}
			assertThat(shops).flatMap((shop) -> shop.failures).isEmpty();
			assertThat(database.bookings()).isEqualTo(shops.stream().mapToLong((shop) -> shop.booked.get()).sum());
			assertThat(database.oldRows()).isZero();
			assertThat(warnings.messages()).isEmpty();
		}
	}

	@Test
	void cleanupBeginsAfterTheStartAndOutlastsARestartIfTheLocksAreInRedis() throws SQLException {
		try (FenceBacklog database = new FenceBacklog("postgresql", ROWS);
				RedisQuorum redis = RedisQuorum.shared(1);
				Warnings warnings = new Warnings(FenceCleanup.class)) {
			String[] properties = { "lock.nodes=" + redis.nodes(), "lock.fence-transactions=true" };
			try (FencedShop first = new FencedShop(database.url(), properties)) {
				assertThat(database.claim()).as("the claim at the end of the start").isEmpty();
				Await.until("the cleanup has begun", () -> !database.has(1));
				assertThat(first.booked).as("transactions that have caused it").hasValue(0);
			}
			database.ageClaim();
			try (FencedShop second = new FencedShop(database.url(), properties).beginBooking()) {
				Await.sparinglyUntil("the cleanup has ended", database::isCleaned);
				assertThat(second.failures).isEmpty();
			}
			assertThat(database.oldRows()).isZero();
			assertThat(warnings.messages()).isEmpty();
		}
	}

}
