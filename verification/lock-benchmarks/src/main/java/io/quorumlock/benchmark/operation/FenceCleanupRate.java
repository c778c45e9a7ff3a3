package io.quorumlock.benchmark.operation;

import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;

import io.quorumlock.benchmark.load.Store;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.testkit.Await;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Measures how fast old rows leave the fence table while fenced transactions go on. */
final class FenceCleanupRate {

	private static final int ROWS = Scale.of(10_000_000);

	private static final Duration LONGEST = Duration.ofSeconds(20);

	private FenceCleanupRate() {
	}

	static Figures measure() throws Exception {
		Figures table = new Figures("Database", "Rows deleted per second");
		table.add("PostgreSQL | %,.0f",
				rate(Store.POSTGRESQL, "alter table lock_fence drop constraint lock_fence_pkey",
						"insert into lock_fence select 'shop/orders/' || md5(g::text), 1, now() - interval '8 days' "
								+ "from generate_series(1, " + ROWS + ") g",
						"alter table lock_fence add primary key (name)"));
		table.add("MariaDB | %,.0f",
				rate(Store.MARIADB, "set unique_checks = 0, foreign_key_checks = 0",
						"insert into lock_fence select concat('shop/orders/', lpad(seq, 32, '0')), 1, "
								+ "now() - interval 8 day from seq_1_to_" + ROWS));
		return table;
	}

	private static double rate(Store store, String... fill) throws Exception {
		try (Store.Servers server = store.start();
				Connection connection = DriverManager.getConnection(server.addresses().get(0))) {
			JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
			new Fence("lock_").createTable(connection);
			jdbc.batchUpdate(fill);
			double seconds = clean(server.addresses().get(0), jdbc);
			Long left = jdbc.queryForObject("select count(*) from lock_fence where token = 1 and name like 'shop/%'",
					Long.class);
			return (ROWS - Objects.requireNonNull(left)) / seconds;
		}
	}

	/** Runs an instance, and returns for how many seconds it has cleaned. */
	private static double clean(String url, JdbcTemplate jdbc) throws ExecutionException, InterruptedException {
		long start;
		try (ConfigurableApplicationContext context = Shop.start(url, Orders.class, "lock.restart-guard=0",
				"spring.datasource.hikari.maximum-pool-size=2");
				SteadyCalls calls = new SteadyCalls(context.getBean(Orders.class)::fenced)) {
			Await.until("the cleanup has begun", () -> !progress(jdbc).isEmpty());
			start = System.nanoTime();
			while (!progress(jdbc).contains(0) && System.nanoTime() - start < LONGEST.toNanos()) {
				Thread.sleep(100);
			}
			calls.requireNoFailure();
		}
		return (System.nanoTime() - start) / 1e9;
	}

	/** Returns nothing before the cleanup, and 0 after it. */
	private static List<Integer> progress(JdbcTemplate jdbc) {
		return jdbc.query("select token from lock_fence where name = '#cleanup'", (row, index) -> (int) row.getLong(1));
	}

}
