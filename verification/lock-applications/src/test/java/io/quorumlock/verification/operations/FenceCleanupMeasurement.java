package io.quorumlock.verification.operations;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Prints how fast the cleanup empties a fence table while transactions go on. One
 * instance deletes the first half of the rows over a direct connection. Another deletes
 * the rest through a proxy that delays each direction by a millisecond.
 */
@RealTime
@Installed("mariadbd")
class FenceCleanupMeasurement {

	private static final int ROWS = Integer.getInteger("rows", 10_000_000);

	/** Ends each of the two parts early, and leaves the remaining rows in the table. */
	private static final int SECONDS = Integer.getInteger("seconds", Integer.MAX_VALUE);

	static String[] products() {
		return System.getProperty("stores", "postgresql,mariadb").split(",");
	}

	@OpenEnded
	@ParameterizedTest
	@MethodSource("products")
	void measure(String product) throws SQLException, InterruptedException {
		try (FenceBacklog database = new FenceBacklog(product, ROWS);
				FaultProxy proxy = FaultProxy.start(database.port())) {
			measure(product + ", local", database, database.url(), () -> !database.has(ROWS / 2));
			database.ageClaim();
			proxy.delay(Duration.ofMillis(1));
			measure(product + ", 1 ms away", database,
					database.url().replace(":" + database.port() + "/", ":" + proxy.port() + "/"), database::isCleaned);
			assertThat(database.oldRows()).isLessThan(database.isCleaned() ? 1 : ROWS);
		}
	}

	private static void measure(String what, FenceBacklog database, String url, BooleanSupplier isDone)
			throws InterruptedException {
		long rows = database.oldRows();
		List<Long> claim = database.claim();
		FencedShop shop = new FencedShop(url).beginBooking();
		long start;
		long booked;
		try (shop) {
			Await.until("the cleanup has begun", () -> !database.claim().equals(claim));
			start = System.nanoTime();
			booked = shop.booked.get();
			shop.slowestNanos.set(0);
			while (!isDone.getAsBoolean() && System.nanoTime() - start < SECONDS * 1e9) {
				Thread.sleep(100);
			}
		}
		double seconds = (System.nanoTime() - start) / 1e9;
		rows -= database.oldRows();
		System.out.printf(
				"CLEANUP %s: %,d rows in %.1f s, or %,.0f a second; "
						+ "%,d transactions, %d failed, the slowest took %d ms%n",
				what, rows, seconds, rows / seconds, shop.booked.get() - booked, shop.failures.size(),
				shop.slowestNanos.get() / 1_000_000);
	}

}
