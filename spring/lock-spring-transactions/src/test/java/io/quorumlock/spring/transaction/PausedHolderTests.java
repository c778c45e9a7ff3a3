package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Real processes that are stopped for longer than their lease while they hold locks:
 * before they read, before they write, or before they commit. {@code -Dpauses=1000} stops
 * more holders.
 */
@RealTime
@OpenEnded
class PausedHolderTests {

	private static final int PAUSES = Integer.getInteger("pauses", 3);

	private static final int INSTANCES = 3;

	private static final int MOST_ROUNDS = 50;

	@ParameterizedTest
	@CsvSource({ "true, 0", "true, 3", "false, 0" })
	void noUpdateIsLostIfTransactionsAreFenced(boolean fenced, int redisNodes) throws SQLException {
		List<ChildJvm> instances = new ArrayList<>();
		try (PostgresDatabase database = PostgresDatabase.create();
				RedisQuorum redis = (redisNodes > 0) ? RedisQuorum.start(redisNodes) : null) {
			JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());
			jdbc.execute("create table account (id int primary key, balance int)");
			jdbc.execute("insert into account select id, 0 from generate_series(0, " + Depositor.ACCOUNTS + ") id");
			jdbc.execute("create table deposit (id serial primary key, account int, instance text)");
			try (Connection connection = database.dataSource().getConnection()) {
				new Fence("lock_").createTable(connection);
			}
			for (int i = 0; i < INSTANCES; i++) {
				instances.add(ChildJvm.of(Depositor.class)
					.options(ChildJvm.SMALL)
					.arguments(database.url(), "" + i, "" + fenced)
					.arguments((redis != null) ? redis.uris() : List.of())
					.start("instance-" + i));
			}
			instances.forEach(ChildJvm::reply);
			int paused = 0;
			// Without the fence, it may take more pauses until one falls between a read
			// and a write
			for (int i = 0; paused < PAUSES || (!fenced && i < MOST_ROUNDS && !hasLostAnUpdate(jdbc)); i++) {
				paused += pause(instances.get(i % INSTANCES), "" + i % INSTANCES, jdbc);
				if (redis != null) {
					redis.server(i % redisNodes).restart();
				}
			}
			instances.forEach(ChildJvm::kill);
			// A commit that was on its way must not fall between the two queries
			Await.until("their connections have ended",
					() -> database.query("select pid from pg_stat_activity "
							+ "where datname = current_database() and backend_type = 'client backend'"),
					(seen) -> seen.size() == 1);
			int balance = jdbc.queryForObject("select sum(balance) from account", Integer.class);
			int deposits = jdbc.queryForObject("select count(*) from deposit", Integer.class);
			System.out.printf("%d deposits, %d of them lost, after %d pauses of holders%s, locks in %s%n", deposits,
					deposits - balance, paused, fenced ? ", fenced" : "",
					(redis != null) ? redisNodes + " Redis nodes that restart" : "the database");
			if (fenced) {
				assertThat(balance).isEqualTo(deposits);
			}
			else {
				assertThat(balance).as("or the other case proves nothing").isLessThan(deposits);
			}
		}
		finally {
			instances.forEach(ChildJvm::kill);
		}
	}

	/**
	 * Pauses an instance once it works.
	 * @return how many locks it held
	 */
	private static int pause(ChildJvm instance, String name, JdbcTemplate jdbc) {
		int before = deposits(name, jdbc);
		Await.until("the instance works", () -> deposits(name, jdbc), (seen) -> seen > before);
		instance.pause();
		int open = jdbc.queryForObject("select count(*) from pg_stat_activity where state = 'idle in transaction' "
				+ "and datname = current_database() and application_name = ?", Integer.class, name);
		long end = System.nanoTime() + Depositor.LEASE.multipliedBy(2).toNanos();
		Await.until("its leases are over", () -> System.nanoTime() - end > 0);
		instance.resume();
		return open;
	}

	private static int deposits(String instance, JdbcTemplate jdbc) {
		return jdbc.queryForObject("select count(*) from deposit where instance = ?", Integer.class, instance);
	}

	private static boolean hasLostAnUpdate(JdbcTemplate jdbc) {
		return jdbc.queryForObject("select (select sum(balance) from account) < count(*) from deposit", Boolean.class);
	}

}
