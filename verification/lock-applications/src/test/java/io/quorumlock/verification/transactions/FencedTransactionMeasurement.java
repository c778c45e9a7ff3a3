package io.quorumlock.verification.transactions;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.function.LongSupplier;

import javax.sql.DataSource;

import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceWaitMode;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.spring.transaction.CountedSockets;
import io.quorumlock.spring.transaction.LeaseTransactionListener;
import io.quorumlock.spring.transaction.TransactionFence;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Prints the time and the round trips of a fenced transaction with one update on a direct
 * connection, by default and with the server limiting the wait. The two take turns in one
 * JVM. Each transaction has a new token, and the time for the lock itself is left out. On
 * MariaDB both do the same, so that its ratio shows the noise.
 */
@RealTime
@Installed("mariadbd")
class FencedTransactionMeasurement {

	private static final int CALLS = Integer.getInteger("calls", 5000);

	@Test
	@OpenEnded
	void measure() throws Exception {
		try (PostgresServer server = PostgresServer.start()) {
			String url = server.url() + "&socketFactory=" + CountedSockets.class.getName();
			compare("PostgreSQL", url);
			compare("PostgreSQL without waiting for the disk", url + "&options=-c%20synchronous_commit=off");
			compare("PostgreSQL with prepareThreshold=0", url + "&prepareThreshold=0");
		}
		try (InstalledServer server = InstalledServer.mariaDb()) {
			compare("MariaDB", server.url());
		}
	}

	private static void compare(String what, String url) throws SQLException {
		List<Deposits> deposits = List.of(new Deposits(url, FenceWaitMode.AUTO),
				new Deposits(url, FenceWaitMode.SERVER));
		long[][] nanos = new long[2][CALLS];
		double[] roundTrips = new double[2];
		for (int call = -CALLS; call < CALLS; call++) {
			for (int turn = 0; turn < 2; turn++) {
				int mode = Math.floorMod(call + turn, 2);
				long start = System.nanoTime();
				deposits.get(mode).run();
				nanos[mode][Math.max(call, 0)] = System.nanoTime() - start;
			}
		}
		for (int mode = 0; mode < 2; mode++) {
			Arrays.sort(nanos[mode]);
			Deposits counter = deposits.get(mode);
			long first = counter.getAsLong();
			long second = counter.getAsLong();
			for (int call = 0; call < 100; call++) {
				counter.run();
			}
			roundTrips[mode] = (counter.getAsLong() - second - (second - first)) / 100.0;
		}
		double usual = nanos[0][CALLS / 2] / 1e3;
		double onServer = nanos[1][CALLS / 2] / 1e3;
		System.out.printf(
				"FENCED %s: a median of %.0f us and %.1f round trips, against %.0f us and %.1f with the "
						+ "mode 'server', a ratio of %.2f%n",
				what, usual, roundTrips[0], onServer, roundTrips[1], usual / onServer);
	}

	/** Runs a transaction, and supplies the number of round trips so far. */
	private static final class Deposits implements Runnable, LongSupplier {

		private final JdbcTemplate jdbc;

		private final TransactionTemplate transactions;

		private final boolean isPostgres;

		private final String table = "account_" + Long.toHexString(System.nanoTime());

		private long token;

		Deposits(String url, FenceWaitMode mode) throws SQLException {
			this.isPostgres = url.startsWith("jdbc:postgresql");
			Driver driver = this.isPostgres ? new org.postgresql.Driver() : new org.mariadb.jdbc.Driver();
			Connection connection = driver.connect(url, new Properties());
			DataSource dataSource = new SingleConnectionDataSource(connection, true);
			Fence rows = new Fence("lock_", mode);
			rows.createTable(connection);
			String schema = rows.schemaOfTable(connection);
			TransactionFence fence = new TransactionFence(rows, dataSource, (any) -> schema,
					(lock) -> List.of("bank/" + lock.name()), Ticker.system(), (task) -> () -> {
					}, null);
			DataSourceTransactionManager manager = new DataSourceTransactionManager(dataSource);
			manager.addListener(new LeaseTransactionListener(() -> fence));
			this.transactions = new TransactionTemplate(manager);
			this.jdbc = new JdbcTemplate(dataSource);
			this.jdbc.batchUpdate("create table " + this.table + " (balance int)",
					"insert into " + this.table + " values (0)");
		}

		@Override
		public void run() {
			LeaseScope scope = LeaseScope
				.open(new SharedLease(this, new FakeLease(LockName.of(this.table), ++this.token, null, (released) -> {
				})));
			try (scope) {
				this.transactions.executeWithoutResult(
						(status) -> this.jdbc.update("update " + this.table + " set balance = balance + 1"));
			}
		}

		@Override
		public long getAsLong() {
			return this.isPostgres ? CountedSockets.ROUND_TRIPS.get()
					: this.jdbc.queryForObject("show session status like 'Questions'", (row, index) -> row.getLong(2));
		}

	}

}
