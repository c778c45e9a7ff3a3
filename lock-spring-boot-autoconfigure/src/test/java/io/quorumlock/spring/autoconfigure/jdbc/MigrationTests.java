package io.quorumlock.spring.autoconfigure.jdbc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.Programs;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.liquibase.autoconfigure.LiquibaseAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * New applications whose tables are made by Flyway and its like.
 */
@Tag("slow")
class MigrationTests {

	private static PostgresDatabase postgres;

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, JdbcTemplateAutoConfiguration.class,
				FlywayAutoConfiguration.class, LockFlywayAutoConfiguration.class, JdbcLockAutoConfiguration.class,
				RedisLockAutoConfiguration.class, LockAutoConfiguration.class))
		.withPropertyValues(TestTimeouts.properties());

	@BeforeAll
	static void start() {
		postgres = PostgresDatabase.create();
	}

	@AfterAll
	static void stop() {
		if (postgres != null) {
			postgres.close();
		}
	}

	static Stream<String> databases() {
		return Stream.concat(Stream.of("jdbc:h2:mem:migrated;DB_CLOSE_DELAY=-1", postgres.url()),
				Programs.find("mariadbd").map((found) -> SharedDatabases.mariaDb()).stream());
	}

	/**
	 * The second time, only the tables for locks are there, as after a start that failed.
	 */
	@ParameterizedTest
	@MethodSource("databases")
	void flywayFindsAnEmptySchemaOrTheTablesForLocks(String url) {
		ApplicationContextRunner application = this.runner.withPropertyValues("spring.datasource.url=" + url,
				"spring.flyway.locations=classpath:io/quorumlock/spring/autoconfigure/jdbc");
		for (int i = 0; i < 2; i++) {
			application.run((context) -> {
				assertThat(context).hasNotFailed();
				context.getBean(LockManager.class).acquire(LeaseRequest.of("accounts")).close();
				JdbcTemplate jdbc = new JdbcTemplate(context.getBean(DataSource.class));
				assertThat(jdbc.queryForObject("select count(*) from account", Long.class)).isZero();
				jdbc.execute("drop table account");
				jdbc.execute(url.contains("h2") ? "drop table \"flyway_schema_history\""
						: "drop table flyway_schema_history");
			});
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "always", "never" })
	void tablesForLocksMayBeMadeWithThoseOfTheApplication(String initialize) {
		this.runner.withConfiguration(AutoConfigurations.of(DataSourceInitializationAutoConfiguration.class))
			.withPropertyValues("spring.datasource.url=jdbc:h2:mem:scripts-" + initialize,
					"spring.flyway.enabled=false", "spring.sql.init.mode=always",
					"lock.jdbc.initialize-schema=" + initialize, "scripts=classpath:io/quorumlock/jdbc",
					"spring.sql.init.schema-locations=${scripts}/schema-h2.sql,"
							+ "${scripts}/schema-0.3-h2.sql,${scripts}/fence-h2.sql")
			.run((context) -> {
				assertThat(context).hasNotFailed();
				context.getBean(LockManager.class).acquire(LeaseRequest.of("accounts")).close();
			});
	}

	@ParameterizedTest
	@MethodSource("databases")
	void secondReleaseBringsTheTablesForLocksWithFlyway(String url, @TempDir Path scripts) throws Exception {
		ApplicationContextRunner application = this.runner.withPropertyValues(
				"spring.datasource.url=" + empty(url, "later"), "spring.flyway.locations=filesystem:" + scripts,
				"lock.jdbc.initialize-schema=never");
		Files.writeString(scripts.resolve("V1__accounts.sql"), "create table account (id int)");
		application.withPropertyValues("lock.enabled=false").run((context) -> assertThat(context).hasNotFailed());
		Files.writeString(scripts.resolve("V2__locks.sql"), script(url));
		application.run(MigrationTests::requireLockAndAccounts);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void liquibaseRunsFirst(String url, @TempDir Path scripts) throws Exception {
		for (String initialize : List.of("always", "never")) {
			Path changes = Files.writeString(scripts.resolve(initialize + ".sql"),
					"--liquibase formatted sql\n--changeset shop:1\ncreate table account (id int);\n"
							+ (initialize.equals("never") ? script(url) : ""));
			this.runner.withConfiguration(AutoConfigurations.of(LiquibaseAutoConfiguration.class))
				.withPropertyValues("spring.datasource.url=" + empty(url, "changes_" + initialize),
						"spring.flyway.enabled=false", "spring.liquibase.analytics-enabled=false",
						"spring.liquibase.change-log=file:" + changes, "lock.jdbc.initialize-schema=" + initialize)
				.run(MigrationTests::requireLockAndAccounts);
		}
	}

	@ParameterizedTest
	@MethodSource("databases")
	void hibernateMakesItsTablesBesideThoseForLocks(String url) {
		String empty = empty(url, "entities");
		this.runner.withPropertyValues("spring.datasource.url=" + empty, "spring.flyway.enabled=false")
			.withBean(LocalContainerEntityManagerFactoryBean.class, () -> {
				LocalContainerEntityManagerFactoryBean entities = new LocalContainerEntityManagerFactoryBean();
				entities.setDataSource(dataSource(empty));
				entities.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
				entities.setManagedTypes(PersistenceManagedTypes.of(Account.class.getName()));
				entities.getJpaPropertyMap().put("hibernate.hbm2ddl.auto", "create");
				return entities;
			})
			.run(MigrationTests::requireLockAndAccounts);
	}

	private static void requireLockAndAccounts(AssertableApplicationContext context) throws InterruptedException {
		context.getBean(LockManager.class).acquire(LeaseRequest.of("accounts")).close();
		assertThat(new JdbcTemplate(context.getBean(DataSource.class)).queryForList("select * from account")).isEmpty();
	}

	private static DataSource dataSource(String url) {
		return url.startsWith("jdbc:h2") ? new DriverManagerDataSource(url, "sa", "")
				: new DriverManagerDataSource(url);
	}

	/** Returns the script that the manual tells users to copy. */
	private static String script(String url) throws IOException {
		String database = url.split(":", -1)[1].replace("mariadb", "mysql");
		return new ClassPathResource("io/quorumlock/jdbc/tables-" + database + ".sql")
			.getContentAsString(StandardCharsets.UTF_8);
	}

	/** The URL of a new database on the same server. */
	private static String empty(String url, String name) {
		if (url.startsWith("jdbc:h2")) {
			return url.replace(";", name + ";");
		}
		new JdbcTemplate(dataSource(url)).execute("create database " + name);
		return url.replaceFirst("/\\w+\\?", "/" + name + "?");
	}

	@Entity(name = "account")
	static class Account {

		@Id
		long id;

	}

}
