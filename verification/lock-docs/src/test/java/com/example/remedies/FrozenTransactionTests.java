package com.example.remedies;

import java.util.concurrent.CompletableFuture;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests the timeouts with which a server ends the transaction of a frozen holder. They
 * are set only for the session of that holder, so that a slow machine cannot hit others.
 */
@RealTime
class FrozenTransactionTests {

	@Test
	void postgresEndsTheTransaction() {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			follow(database.url(), "set idle_in_transaction_session_timeout = '2s'");
		}
	}

	@Test
	@Installed("mariadbd")
	void mariaDbEndsTheTransaction() {
		follow(SharedDatabases.mariaDb(), "set idle_transaction_timeout = 2");
	}

	@Test
	@Installed("mysqld")
	void mySqlEndsTheTransaction() {
		follow(SharedDatabases.mySql(), "set wait_timeout = 2");
	}

	private void follow(String url, String setting) {
		ApplicationContextRunner instance = Instances.on(url).withUserConfiguration(Accounts.class);
		instance.run((former) -> {
			JdbcTemplate jdbc = former.getBean(JdbcTemplate.class);
			jdbc.execute("create table account (balance int)");
			jdbc.execute("insert into account values (0)");
			instance.withPropertyValues("lock.fence-wait-time=3s")
				.run((next) -> whileFrozen(former, "select 1",
						() -> assertThatExceptionOfType(CannotAcquireLockException.class)
							.isThrownBy(() -> deposit(next))));
			instance.withPropertyValues("lock.fence-wait-time=" + TestTimeouts.LIMIT).run((next) -> {
				whileFrozen(former, setting, () -> deposit(next));
				assertThat(next.getBean(JdbcTemplate.class).queryForObject("select balance from account", Long.class))
					.isOne();
			});
		});
	}

	private static void deposit(ApplicationContext instance) {
		instance.getBean(Accounts.class).deposit(() -> {
		});
	}

	/** Lets a deposit lose its lock, run a last statement, and stand still. */
	private static void whileFrozen(ApplicationContext instance, String lastStatement, Runnable meanwhile) {
		CompletableFuture<Void> frozen = new CompletableFuture<>();
		CompletableFuture<Void> thawed = new CompletableFuture<>();
		CompletableFuture<Void> call = CompletableFuture.runAsync(() -> instance.getBean(Accounts.class).deposit(() -> {
			Instances.loseCurrentLock(instance);
			instance.getBean(JdbcTemplate.class).execute(lastStatement);
			frozen.complete(null);
			thawed.join();
		}), (task) -> new Thread(task).start());
		CompletableFuture.anyOf(frozen, call).join();
		try {
			meanwhile.run();
		}
		finally {
			thawed.complete(null);
		}
		assertThat(call.handle((result, failure) -> failure).join()).isNotNull();
	}

	static class Accounts {

		private final JdbcTemplate jdbc;

		Accounts(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@Transactional
		@DistributedLock("account")
		public void deposit(Runnable beforeTheCommit) {
			this.jdbc.update("update account set balance = balance + 1");
			beforeTheCommit.run();
		}

	}

}
