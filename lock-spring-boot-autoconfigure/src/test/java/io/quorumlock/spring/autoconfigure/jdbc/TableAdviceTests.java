package io.quorumlock.spring.autoconfigure.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An administrator runs the statements that a failed start has printed. The next start
 * works.
 */
@Tag("gate")
class TableAdviceTests {

	@Test
	void onPostgres() throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			String user = database.name() + "_app";
			database.execute("create role " + user + " login; revoke create on schema public from public");
			assertThat(follow(database.url(), application(database.url().replace("user=postgres", "user=" + user))))
				.contains("the script io/quorumlock/jdbc/tables-postgresql.sql");
		}
	}

	@Test
	void userWithoutRightsOnSomeTablesOfAnEarlierVersion() throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			String user = database.name() + "_app";
			database.execute("create role " + user + " login; revoke create on schema public from public");
			new ResourceDatabasePopulator(new ClassPathResource("io/quorumlock/jdbc/schema-postgresql.sql"))
				.execute(database.dataSource());
			assertThat(follow(database.url(), application(database.url().replace("user=postgres", "user=" + user))))
				.contains("create table if not exists lock_fence")
				.doesNotContain("lock_text");
		}
	}

	@Test
	void userWithoutRightsOnH2() throws SQLException {
		String url = "jdbc:h2:mem:grants-advice";
		String adminUrl = url + ";DB_CLOSE_DELAY=-1;USER=sa";
		jdbc(adminUrl)
			.execute("create user app password 'p1anted'; runscript from 'classpath:io/quorumlock/jdbc/tables-h2.sql'");
		assertThat(follow(adminUrl,
				application(url).withPropertyValues("spring.datasource.username=app",
						"spring.datasource.password=p1anted")))
			.contains("on lock_instance to")
			.doesNotContain("create table");
	}

	@Test
	void onH2() throws SQLException {
		String url = "jdbc:h2:mem:advice;DB_CLOSE_DELAY=-1;USER=sa";
		assertThat(follow(url,
				application(url).withPropertyValues("lock.jdbc.initialize-schema=never", "lock.jdbc.table-prefix=my_")))
			.contains("tables-h2.sql", "Write 'my_' in place of 'lock_'");
	}

	@Test
	void foreignTableIsLeftOut() throws SQLException {
		String url = "jdbc:h2:mem:foreign-advice;DB_CLOSE_DELAY=-1;USER=sa";
		jdbc(url).execute("create table lock_instance (serial int)");
		assertThat(follow(url, application(url).withPropertyValues("lock.jdbc.initialize-schema=never")))
			.contains("Leave out the statements for lock_instance")
			.doesNotContain("into lock_instance", "on lock_instance");
	}

	private static ApplicationContextRunner application(String url) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, JdbcLockAutoConfiguration.class,
					LockAutoConfiguration.class))
			.withPropertyValues(TestTimeouts.properties())
			.withPropertyValues("spring.datasource.url=" + url, "lock.startup-check=fail");
	}

	/** Follows the advice, and returns it. */
	private static String follow(String adminUrl, ApplicationContextRunner application) throws SQLException {
		AtomicReference<String> printed = new AtomicReference<>();
		application
			.run((context) -> printed.set(Analysis.of(context.getStartupFailure(), new DefaultListableBeanFactory())));
		String advice = printed.get();
		assertThat(advice).doesNotContain("all scripts", "0.3", "in memory");
		try (Connection admin = DriverManager.getConnection(adminUrl)) {
			Schema.run(admin, advice.split(":\\R\\R(?=create|grant)", 2)[1]);
		}
		application.run((context) -> context.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close());
		return advice;
	}

	private static JdbcTemplate jdbc(String url) {
		return new JdbcTemplate(new DriverManagerDataSource(url));
	}

	abstract static class InnoDbContract {

		private final String url = newDatabase();

		private final JdbcTemplate admin = jdbc(this.url);

		/** The name has characters that must be quoted, and the prefix of the tables. */
		private final String user = "lock_`a@" + UUID.randomUUID().toString().substring(0, 8);

		abstract String newDatabase();

		@Test
		void userWithRightsOnTheWholeDatabase() throws SQLException {
			assertThat(follow(this.url, withUser("127.0.0.%", "*")))
				.contains("the tables for locks are missing", "the script io/quorumlock/jdbc/tables-mysql.sql")
				.doesNotContain("alter table");
		}

		@Test
		void userWhoCannotSeeThatTheTablesAreMissing() throws SQLException {
			assertThat(follow(this.url, withUser("127.0.0.1", "account"))).contains("tables-mysql.sql");
		}

		@Test
		void userWithoutRightsOnExistingTables() throws SQLException {
			run("tables-mysql.sql");
			assertThat(follow(this.url, withUser("127.0.0.%", "account"))).contains("@`127.0.0.%`;");
		}

		@Test
		void onlyTheFirstOfTheEarlierScriptsWasRun() throws SQLException {
			run("schema-mysql.sql");
			assertThat(follow(this.url, withUser("127.0.0.%", "*"))).contains("tables-mysql.sql");
			assertThat(this.admin.queryForList(
					"select distinct engine from information_schema.tables where table_schema = schema()",
					String.class))
				.containsExactly("InnoDB");
		}

		private void run(String script) {
			new ResourceDatabasePopulator(new ClassPathResource("io/quorumlock/jdbc/" + script))
				.execute(new DriverManagerDataSource(this.url));
		}

		private ApplicationContextRunner withUser(String host, String tables) {
			String account = "'" + this.user + "'@'" + host + "'";
			this.admin.execute("create table account (id int)");
			this.admin.execute("create user " + account);
			this.admin.execute("grant select, insert, update, delete on " + tables + " to " + account);
			return application(this.url.substring(0, this.url.indexOf('?')))
				.withPropertyValues("spring.datasource.username=" + this.user);
		}

	}

	@Nested
	@Installed("mysqld")
	class OnMySql extends InnoDbContract {

		@Override
		String newDatabase() {
			return SharedDatabases.mySql();
		}

	}

	@Nested
	@Installed("mariadbd")
	class OnMariaDb extends InnoDbContract {

		@Override
		String newDatabase() {
			return SharedDatabases.mariaDb();
		}

	}

}
