package io.quorumlock.verification.transactions;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PortableDatabase;
import io.quorumlock.testkit.PortableEngine;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Somebody drops the fence table under a running application, whose pool has only one
 * connection.
 */
@Tag("gate")
@SuppressWarnings("try")
class DroppedFenceTableTests {

	private static final String FENCED = "lock.fence-transactions=true";

	private static final String NEVER = "lock.jdbc.initialize-schema=never";

	@AutoClose
	private final PostgresDatabase postgres = PostgresDatabase.create();

	@AutoClose
	private Warnings warnings;

	private ConfigurableApplicationContext application;

	private DriverManagerDataSource admin;

	private String prefix = "lock_";

	@Test
	void tableIsCreatedAgainOnPostgres() {
		assertCreatedAgain(this.postgres.url());
	}

	@Test
	@Tag("slow")
	void tableIsCreatedAgainInAnotherDatabaseThanThatOfTheLocksWithoutAutoCommit() {
		assertCreatedAgain(this.postgres.url(), FENCED, locksElsewhere(), NEVER,
				"spring.datasource.hikari.auto-commit=false");
	}

	@Test
	@Tag("slow")
	void tableIsCreatedAgainOnH2() {
		assertCreatedAgain(h2());
	}

	@Test
	@Tag("slow")
	@Installed("mariadbd")
	void tableIsCreatedAgainOnMariaDb() {
		assertCreatedAgain(SharedDatabases.mariaDb());
	}

	@Test
	@Tag("slow")
	@Installed("mysqld")
	void tableIsCreatedAgainOnMySql() {
		assertCreatedAgain(SharedDatabases.mySql());
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("slow")
	void portableTableIsCreatedAgainOnlyIfTheSettingsAllowIt(boolean mayCreate) {
		try (PortableDatabase derby = PortableEngine.DERBY.create()) {
			this.prefix = derby.tablePrefix();
			this.admin = new DriverManagerDataSource(derby.url(), derby.user(), derby.password());
			String[] properties = { FENCED, locksElsewhere(), "lock.jdbc.table-prefix=" + this.prefix,
					"spring.datasource.username=" + derby.user(), "spring.datasource.password=" + derby.password(),
					"spring.datasource.driver-class-name=org.apache.derby.client.ClientAutoloadedDriver",
					"lock.jdbc.initialize-schema=" + (mayCreate ? "always" : "never") };
			if (mayCreate) {
				assertCreatedAgain(derby.url(), properties);
			}
			else {
				run("fence-derby.sql");
				assertReported(derby.url(), "'lock.jdbc.initialize-schema'", () -> run("fence-derby.sql"), properties);
			}
		}
	}

	@Test
	@Tag("slow")
	void healthShowsATableThatTheSettingsForbidToCreate() {
		this.admin = new DriverManagerDataSource(this.postgres.url());
		run("tables-postgresql.sql");
		assertReported(this.postgres.url(), "'lock.jdbc.initialize-schema'", () -> run("fence-postgresql.sql"), NEVER);
	}

	@Test
	@Tag("slow")
	void healthShowsATableThatTheUserMayNotCreate() {
		this.admin = new DriverManagerDataSource(this.postgres.url());
		run("tables-postgresql.sql");
		String user = this.postgres.name() + "_clerk";
		this.postgres.execute("""
				create role %1$s login; revoke create on schema public from public;
				grant pg_read_all_data, pg_write_all_data to %1$s""".formatted(user));
		assertReported(this.postgres.url().replace("user=postgres", "user=" + user), "SQL state 42501",
				() -> run("fence-postgresql.sql"));
	}

	@Test
	@Tag("slow")
	void tableIsCreatedInItsOwnSchemaAlthoughTheConnectionStillHasATenant() {
		try (ConfigurableApplicationContext context = start(this.postgres.url())) {
			this.postgres.execute("create schema acme");
			context.getBean(JdbcTemplate.class).execute("set search_path = acme");
			dropAndFail();
			awaitWarning();
			assertThat(this.postgres.query("select schemaname from pg_tables where tablename = 'lock_fence'"))
				.containsExactly("public");
		}
	}

	@Test
	@Tag("slow")
	void storeWarnsTooIfItIsTheFirstToCreateTheTable() {
		try (ConfigurableApplicationContext context = start(this.postgres.url())) {
			this.postgres.execute("drop table lock_fence; select pg_terminate_backend(pid) from pg_stat_activity "
					+ "where datname = current_database() and pid <> pg_backend_pid()");
			Await.sparinglyUntil("the store has connected again",
					() -> health().getStatus().equals(Status.UP) && !aboutTheTable().isEmpty());
			assertThat(aboutTheTable()).singleElement().asString().contains("tokens are lost");
		}
	}

	@Test
	@RealTime
	void restoreIsLeftAlone() throws Exception {
		try (ConfigurableApplicationContext context = start(this.postgres.url(), FENCED, locksElsewhere());
				Connection restore = DriverManager.getConnection(this.postgres.url() + "&ApplicationName=pg_restore")) {
			dropAndFail();
			restore.createStatement()
				.execute("select pg_sleep(6); create table lock_fence (name varchar(700) primary key, "
						+ "token bigint not null, raised_at timestamptz not null default current_timestamp)");
			Await.sparinglyUntil("health is up", () -> health().getStatus().equals(Status.UP));
			assertFenced();
			assertThat(aboutTheTable()).isEmpty();
		}
	}

	private void assertCreatedAgain(String url, String... properties) {
		try (ConfigurableApplicationContext context = start(url, properties)) {
			dropAndFail();
			assertThat(awaitWarning()).contains("created it again", "tokens are lost");
			Await.sparinglyUntil("health is up", () -> health().getStatus().equals(Status.UP));
			assertFenced();
		}
	}

	private void assertReported(String url, String obstacle, Runnable remedy, String... properties) {
		try (ConfigurableApplicationContext context = start(url, properties)) {
			dropAndFail();
			String warning = awaitWarning();
			assertThat(warning).contains(obstacle, "io/quorumlock/jdbc/fence-");
			Await.sparinglyUntil("health has the reason", () -> health().getDetails().get("fence"),
					List.of(warning)::equals);
			assertThat(health().getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
			remedy.run();
			Await.sparinglyUntil("health is up", () -> health().getStatus().equals(Status.UP));
			assertFenced();
			assertThat(aboutTheTable()).hasSize(1);
		}
	}

	/** The failed transaction has written before its lock, and must commit nothing. */
	private void dropAndFail() {
		JdbcTemplate jdbc = new JdbcTemplate(this.admin);
		String table = (this.admin.getUrl().startsWith("jdbc:postgresql") ? "public." : "") + this.prefix + "booking";
		jdbc.execute("create table " + table + " (id int)");
		assertFenced();
		jdbc.execute("drop table " + this.prefix + "fence");
		assertThatExceptionOfType(DataAccessException.class)
			.isThrownBy(() -> this.application.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
				this.application.getBean(JdbcTemplate.class).update("insert into " + table + " values (1)");
				this.application.getBean(Bookings.class).book();
			}))
			.withMessageContaining("cannot be fenced");
		assertThat(jdbc.queryForList("select id from " + table)).isEmpty();
	}

	private void assertFenced() {
		this.application.getBean(Bookings.class).book();
		assertThat(new JdbcTemplate(this.admin).queryForList("select name from " + this.prefix + "fence", String.class))
			.contains("shop/bookings");
	}

	private String awaitWarning() {
		Await.until("there is a warning", () -> !aboutTheTable().isEmpty());
		return aboutTheTable().get(0);
	}

	private List<String> aboutTheTable() {
		return this.warnings.messages().stream().filter((each) -> each.contains("fence has been dropped")).toList();
	}

	private Health health() {
		return this.application.getBean("lockHealthContributor", HealthIndicator.class).health();
	}

	private void run(String script) {
		run(script, this.admin);
	}

	private void run(String script, DriverManagerDataSource database) {
		try {
			String text = new ClassPathResource("io/quorumlock/jdbc/" + script)
				.getContentAsString(StandardCharsets.UTF_8);
			new ResourceDatabasePopulator(
					new ByteArrayResource(Schema.withPrefix(this.prefix, text).getBytes(StandardCharsets.UTF_8)))
				.execute(database);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private String locksElsewhere() {
		String url = h2();
		run("tables-h2.sql", new DriverManagerDataSource(url));
		return "lock.jdbc.url=" + url;
	}

	private static String h2() {
		return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;USER=sa";
	}

	private ConfigurableApplicationContext start(String url, String... properties) {
		if (this.admin == null) {
			this.admin = new DriverManagerDataSource(url);
		}
		this.application = new SpringApplicationBuilder(Bookings.class).web(WebApplicationType.NONE)
			.initializers(new Unhurried())
			.properties("spring.application.name=shop", "spring.datasource.url=" + url, "lock.nodes=datasource",
					"lock.restart-guard=0", "spring.flyway.enabled=false",
					"spring.datasource.hikari.maximum-pool-size=1",
					"spring.datasource.hikari.connection-timeout=" + TestTimeouts.MILLIS)
			.run(Stream.of(properties).map("--"::concat).toArray(String[]::new));
		this.warnings = new Warnings("io.quorumlock");
		return this.application;
	}

	@EnableAutoConfiguration(exclude = DataRedisAutoConfiguration.class)
	static class Bookings {

		@Transactional
		@DistributedLock("bookings")
		public void book() {
		}

	}

}
