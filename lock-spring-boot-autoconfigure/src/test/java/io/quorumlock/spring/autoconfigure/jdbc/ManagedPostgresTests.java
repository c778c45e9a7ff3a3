package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.List;

import javax.sql.DataSource;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ManagedPostgresUser;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * An application on PostgreSQL whose user has only the rights that a managed service
 * gives.
 */
class ManagedPostgresTests {

	@ParameterizedTest
	@EnumSource
	@Tag("slow")
	void tablesAreCreatedAndTransactionsAreFenced(ManagedPostgresUser user) {
		try (PostgresDatabase server = PostgresDatabase.create(); Warnings warnings = new Warnings("io.quorumlock")) {
			DataSource dataSource = user.createDatabase(server);
			JdbcTemplate jdbc = new JdbcTemplate(dataSource);
			assertThat(jdbc.queryForObject("show is_superuser", String.class)).isEqualTo("off");
			shop(dataSource).run((context) -> {
				assertThat(jdbc.queryForList("select tablename from pg_tables where tableowner = current_user",
						String.class))
					.containsExactlyInAnyOrder("lock_name", "lock_session", "lock_node", "lock_usage", "lock_fence",
							"lock_instance", "lock_text");
				jdbc.execute("create table payment (id int)");
				Payments payments = context.getBean(Payments.class);
				payments.pay(() -> jdbc.update("insert into payment values (1)"));
				assertThat(warnings.messages())
					.noneMatch((line) -> line.contains("permission") || line.contains("fence"));
				// A later holder has been here
				assertThat(jdbc.update("update lock_fence set token = ? where name = 'shop/payments'", Long.MAX_VALUE))
					.isOne();
				assertThatExceptionOfType(LeaseLostException.class)
					.isThrownBy(() -> payments.pay(() -> jdbc.update("insert into payment values (2)")));
				assertThat(jdbc.queryForList("select id from payment", Integer.class)).containsExactly(1);
			});
		}
	}

	/** The tests of the store check the quarantine, so this one does without it. */
	@ParameterizedTest
	@EnumSource
	@RealTime
	void transactionsAndCheckpointsGoOnAfterARestartAndACrash(ManagedPostgresUser user) {
		try (PostgresServer server = PostgresServer.start()) {
			shop(user.createDatabase(server)).withPropertyValues("lock.restart-guard=0").run((context) -> {
				LockManager locks = context.getBean(LockManager.class);
				try (Lease first = locks.acquire(LeaseRequest.of("import"))) {
					first.checkpoint("page").save("7", TestTimeouts.LEASE_TIME);
				}
				for (Runnable end : List.<Runnable>of(server::stop, server::crash)) {
					end.run();
					server.restart();
					Await.sparinglyUntil("a payment succeeds", () -> succeeds(context.getBean(Payments.class)));
				}
				try (Lease next = locks.acquire(LeaseRequest.of("import"))) {
					assertThat(next.checkpoint("page").read()).map(Checkpoint.Saved::text).contains("7");
				}
			});
		}
	}

	private static boolean succeeds(Payments payments) {
		try {
			payments.pay(() -> {
			});
			return true;
		}
		catch (QuorumUnavailableException ex) {
			return false;
		}
	}

	private static ApplicationContextRunner shop(DataSource dataSource) {
		return Applications.on(dataSource)
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, TransactionAutoConfiguration.class))
			.withBean(Payments.class);
	}

	public static class Payments {

		@Transactional
		@DistributedLock("payments")
		public void pay(Runnable work) {
			work.run();
		}

	}

}
