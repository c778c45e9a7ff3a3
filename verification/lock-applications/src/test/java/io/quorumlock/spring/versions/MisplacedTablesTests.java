package io.quorumlock.spring.versions;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.jdbc.Applications;
import io.quorumlock.spring.autoconfigure.store.ConnectedNodes;
import io.quorumlock.spring.datasource.Pool;
import io.quorumlock.spring.datasource.Wrapper;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Version 0.3 overlooked the schema of some pools, and put its tables into the default
 * one. Its instances are represented here by instances that get their connections from
 * the released class; {@link MixedVersionsTests} shows that the versions agree once they
 * use the same tables.
 */
@RealTime
class MisplacedTablesTests {

	private static final LeaseRequest REPORT = LeaseRequest.of("report").withWaitTime(Duration.ZERO);

	private static final String SCHEMAS = "select lower(table_schema) from information_schema.tables "
			+ "where lower(table_name) = 'lock_name' order by 1";

	private static URLClassLoader released;

	@BeforeAll
	static void loadRelease() throws Exception {
		released = new URLClassLoader(new URL[] { ReleasedJars.jar("0.3").toUri().toURL() },
				Pool.class.getClassLoader());
	}

	@AfterAll
	static void closeRelease() throws IOException {
		if (released != null) {
			released.close();
		}
	}

	@ParameterizedTest
	@CsvSource({ "HIKARI, DECORATOR, public", "DRUID, NONE, usual" })
	void versionsExcludeEachOtherOnPostgres(Pool kind, Wrapper wrapper, String usual) throws Exception {
		try (PostgresDatabase database = PostgresDatabase.create(); Pool.Running pool = kind.start(inShop(database))) {
			database.execute("create schema shop; create schema usual");
			if (!usual.equals("public")) {
				database.execute("alter database " + database.name() + " set search_path to " + usual);
			}
			updateAndRollBack(wrapper.around(pool.dataSource()), usual);
			assertThat(database.query(SCHEMAS)).containsExactly(usual);
		}
	}

	@Test
	void versionsExcludeEachOtherOnH2() throws Exception {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl("jdbc:h2:mem:misplaced;INIT=create schema if not exists shop");
			pool.setSchema("SHOP");
			pool.getConnection().close();
			updateAndRollBack(Wrapper.DECORATOR.around(pool), "PUBLIC");
			assertThat(new JdbcTemplate(pool).queryForList(SCHEMAS, String.class)).containsExactly("public");
		}
	}

	@Test
	@Installed("mariadbd")
	void versionsExcludeEachOtherOnMariaDb() throws Exception {
		String url = SharedDatabases.mariaDb();
		JdbcTemplate admin = new JdbcTemplate(new DriverManagerDataSource(url));
		String usual = admin.queryForObject("select database()", String.class);
		admin.execute("create database " + usual + "_shop");
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(url);
			pool.setMaximumPoolSize(2);
			pool.setCatalog(usual + "_shop");
			updateAndRollBack(Wrapper.DECORATOR.around(pool), usual);
		}
	}

	/** A migration may have created them where the application expects them. */
	@Test
	void unusedTablesInTheRightSchemaChangeNothing() throws Exception {
		try (PostgresDatabase database = PostgresDatabase.create();
				Pool.Running pool = Pool.HIKARI.start(inShop(database))) {
			database.execute("create schema shop");
			instance(pool.dataSource()).run(MisplacedTablesTests::requireLock);
			updateAndRollBack(Wrapper.DECORATOR.around(pool.dataSource()), "public");
		}
	}

	@Test
	void tablesOfAnotherApplicationDrawNoInstanceAway() throws Exception {
		try (PostgresDatabase database = PostgresDatabase.create();
				Pool.Running pool = Pool.HIKARI.start(inShop(database))) {
			database.execute("create schema shop");
			ApplicationContextRunner decorated = instance(Wrapper.DECORATOR.around(pool.dataSource()));
			decorated.run((first) -> {
				requireLock(first);
				instance(database.dataSource()).withPropertyValues("spring.application.name=mail")
					.run(MisplacedTablesTests::requireLock);
				decorated.run((second) -> requireExclusion(first, second));
			});
			// Version 0.3 saw the schema of a pool without wrappers
			database.execute("delete from shop.lock_name where name <> ''");
			instance(pool.dataSource()).run(MisplacedTablesTests::requireLock);
			assertThat(database.query("select name from shop.lock_name where name <> ''"))
				.containsExactly("shop/report");
		}
	}

	private static void updateAndRollBack(DataSource dataSource, String usual) throws Exception {
		Class<?> copy = released.loadClass("io.quorumlock.spring.autoconfigure.jdbc.UnpooledDataSource");
		ApplicationContextRunner old = instance(ReflectionTestUtils.invokeMethod(copy, "like", dataSource));
		ApplicationContextRunner present = instance(dataSource);
		try (RecordedLog log = new RecordedLog(ConnectedNodes.class.getName())) {
			old.run((before) -> {
				requireLock(before);
				present.run((updated) -> requireExclusion(before, updated));
			});
			assertThat(log.lines())
				.anyMatch((line) -> line.contains("The tables in the schema '" + usual + "' are used"));
		}
		// No instance of 0.3 is left when this one starts
		present.run((updated) -> {
			requireLock(updated);
			old.run((rolledBack) -> requireExclusion(updated, rolledBack));
		});
	}

	@SuppressWarnings("try")
	private static void requireExclusion(ApplicationContext one, ApplicationContext other) throws InterruptedException {
		try (Lease held = one.getBean(LockManager.class).acquire(LeaseRequest.of("report"))) {
			assertThat(other.getBean(LockManager.class).tryAcquire(REPORT)).isEmpty();
		}
		try (Lease held = other.getBean(LockManager.class).acquire(LeaseRequest.of("report"))) {
			assertThat(one.getBean(LockManager.class).tryAcquire(REPORT)).isEmpty();
		}
	}

	private static void requireLock(ApplicationContext context) throws InterruptedException {
		context.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close();
	}

	private static ApplicationContextRunner instance(DataSource dataSource) {
		return Applications.on(dataSource).withPropertyValues("lock.restart-guard=0");
	}

	private static Pool.Settings inShop(PostgresDatabase database) {
		return new Pool.Settings(database.url(), "postgres", "shop", "disable", 2, false);
	}

}
