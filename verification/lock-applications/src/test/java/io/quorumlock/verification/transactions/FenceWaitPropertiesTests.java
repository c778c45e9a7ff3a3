package io.quorumlock.verification.transactions;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import javax.sql.DataSource;

import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.TransactionFenceAutoConfiguration;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests the properties of an application whose transaction meets that of a frozen holder.
 */
@Tag("gate")
class FenceWaitPropertiesTests {

	private static final LockName LOCK = LockName.of("account");

	private final List<AutoCloseable> opened = new ArrayList<>();

	private String url;

	private JdbcTemplate observer;

	@AfterEach
	void close() throws Exception {
		for (AutoCloseable each : this.opened) {
			each.close();
		}
	}

	@Test
	void propertyEndsTheCallOfAnApplicationBeforeItsMethodRuns() throws SQLException {
		start("postgresql");
		application().withPropertyValues("lock.fence-wait-time=1s").run((context) -> {
			QuorumLockManager locks = context.getBean(QuorumLockManager.class);
			Connection frozen = freeze(locks.engine().settings().fullNames(LOCK).get(0), 1);
			assertThatExceptionOfType(CannotAcquireLockException.class)
				.isThrownBy(context.getBean(Accounts.class)::mustNotRun)
				.withMessageContaining(session(frozen));
		});
	}

	@ParameterizedTest
	@CsvSource({ "auto, false", "server, true", "client, false" })
	void propertyChoosesWhoLimitsTheWait(String value, boolean isServer) throws SQLException {
		start("postgresql");
		application().withPropertyValues("lock.jdbc.fence-wait-mode=" + value).run((context) -> {
			this.observer.execute("""
					create function tell() returns trigger language plpgsql
					as 'begin raise exception ''limit <%>'', current_setting(''lock_timeout''); end';
					create trigger tell before insert on lock_fence execute function tell()""");
			assertThat(catchThrowable(context.getBean(Accounts.class)::mustNotRun))
				.hasMessageMatching("(?s).*limit <" + (isServer ? "\\d+\\D+" : "0") + ">.*");
		});
	}

	@Test
	void formerHolderIsRolledBackBeforeItsMethodRuns() throws SQLException {
		start("h2");
		application().run((context) -> {
			QuorumLockManager locks = context.getBean(QuorumLockManager.class);
			freeze(locks.engine().settings().fullNames(LOCK).get(0), Long.MAX_VALUE).commit();
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(context.getBean(Accounts.class)::mustNotRun)
				.matches(LeaseLostException::isRolledBack);
		});
	}

	private ApplicationContextRunner application() {
		DataSource dataSource = new DriverManagerDataSource(this.url);
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class, JdbcLockAutoConfiguration.class,
					TransactionFenceAutoConfiguration.class, TransactionAutoConfiguration.class))
			.withPropertyValues(TestTimeouts.properties())
			.withPropertyValues("spring.application.name=shop", "lock.nodes=datasource", "lock.restart-guard=0s")
			.withBean(DataSource.class, () -> dataSource)
			.withBean(PlatformTransactionManager.class, () -> new DataSourceTransactionManager(dataSource))
			.withBean(Accounts.class);
	}

	private void start(String product) throws SQLException {
		this.url = product.equals("postgresql") ? open(PostgresDatabase.create()).url()
				: "jdbc:h2:mem:" + UUID.randomUUID() + ";LOCK_TIMEOUT=3600000";
		Connection admin = open(DriverManager.getConnection(this.url));
		new Fence("lock_").createTable(admin);
		this.observer = jdbc(admin);
	}

	private Connection freeze(String name, long token) throws SQLException {
		Connection connection = open(DriverManager.getConnection(this.url));
		connection.setAutoCommit(false);
		new Fence("lock_").enter(connection, Fence.State.NEW, name, token, 0);
		return connection;
	}

	private <T extends AutoCloseable> T open(T resource) {
		this.opened.add(0, resource);
		return resource;
	}

	private static String session(Connection connection) {
		return "session " + jdbc(connection).queryForObject("select pg_backend_pid()", Integer.class) + " of ";
	}

	private static JdbcTemplate jdbc(Connection connection) {
		return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
	}

	static class Accounts {

		@Transactional
		@DistributedLock("account")
		public void mustNotRun() {
			throw new AssertionError("The method has run");
		}

	}

}
