package io.quorumlock.spring.transaction;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

import javax.sql.DataSource;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.Programs;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The removal of old rows from a fence table, with a pool of one connection. */
@Tag("slow")
class FenceCleanupTests {

	private static final int WEEK = 7 * 24 * 60;

	/** Enough rows for three pages. */
	private static final int MANY = 6000;

	private final List<AutoCloseable> opened = new ArrayList<>();

	private final HikariDataSource pool = new HikariDataSource();

	private final Warnings warnings = new Warnings(FenceCleanup.class);

	private String product;

	private String url;

	private String schema;

	private PostgresDatabase postgres;

	private JdbcTemplate admin;

	static Stream<String> databases() {
		return TransactionFenceTests.databases();
	}

	static Stream<String> servers() {
		return TransactionFenceTests.servers();
	}

	@AfterEach
	void close() throws Exception {
		this.warnings.close();
		this.pool.close();
		for (AutoCloseable each : this.opened) {
			each.close();
		}
	}

	@ParameterizedTest
	@MethodSource("databases")
	void rowsAreKeptForAWeekAndRemovedInPagesUnlessTheyAreLocked(String database) throws SQLException {
		start(database);
		fill("kept", 10, WEEK - 10);
		fill("old", MANY, WEEK + 10);
		fill("recent", 10, 0);
		Connection user = connect();
		user.setAutoCommit(false);
		String locked = name("old", 7);
		new Fence("lock_").enter(user, Fence.State.RUNNING, locked, 1, 0);
		CleaningInstance instance = instance();
		takeFirstPage(instance);
		assertThat(count("old")).isBetween(2, MANY - 1);
		assertThat(this.pool.getHikariPoolMXBean().getActiveConnections()).isZero();
		instance.finish();
		assertThat(names("old")).containsExactly(locked);
		assertThat(count("kept") + count("recent")).isEqualTo(20);
		assertThat(this.admin.queryForList("select name from lock_fence where name like '#%'", String.class))
			.containsExactly("#cleanup");
		assertThat(this.warnings.messages()).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("databases")
	void oneInstanceCleansOnceAnHour(String database) throws SQLException {
		start(database);
		CleaningInstance first = instance();
		first.finish();
		fill("old", 3, WEEK + 10);
		ageClaim(50);
		CleaningInstance second = instance();
		second.finish();
		first.transact("order", 1);
		assertThat(first.isIdle()).isTrue();
		assertThat(count("old")).isEqualTo(3);
		ageClaim(61);
		second.pass(Duration.ofMinutes(11));
		second.transact("order", 2);
		second.finish();
		assertThat(count("old")).isZero();
	}

	@ParameterizedTest
	@MethodSource("databases")
	void anotherInstanceContinuesWhereAStoppedOneHasLeftOff(String database) throws SQLException {
		start(database);
		fill("a", 1, 0);
		fill("old", MANY, WEEK + 10);
		CleaningInstance first = instance();
		takeFirstPage(first);
		int afterOnePage = count("old");
		while (count("old") == afterOnePage) {
			first.step();
		}
		first.stop();
		assertThat(first.isIdle()).isTrue();
		int left = count("old");
		ageClaim(0);
		CleaningInstance second = instance();
		second.step();
		assertThat(count("old")).isEqualTo(left).isPositive();
		this.admin.update("update lock_fence set raised_at = " + ago(WEEK + 10) + " where name = ?", name("a", 1));
		ageClaim(1);
		second.step();
		int continued = count("old");
		first.start();
		first.step();
		assertThat(count("old")).as("after the first instance has come back").isEqualTo(continued);
		second.finish();
		assertThat(count("old")).isZero();
		assertThat(count("a")).as("rows on the first page, which is not read again").isOne();
	}

	@ParameterizedTest
	@MethodSource("databases")
	void rowsAndGapsThatStayAreNotLockedAndARaisedRowStays(String database) throws SQLException {
		start(database);
		this.pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
		this.pool.setAutoCommit(false);
		fill("a", 1, 0);
		fill("b", 40, WEEK + 10);
		fill("c", 1, 0);
		this.admin.update("update lock_fence set raised_at = " + ago(0) + " where name = ?", name("b", 20));
		AtomicInteger calls = new AtomicInteger();
		new CleaningInstance(watched((call) -> {
			// A lock of the cleanup would keep these statements waiting for ever
			int number = calls.incrementAndGet();
			for (String kept : List.of(name("a", 1), name("b", 20), name("c", 1))) {
				this.admin.update("update lock_fence set token = token + 1 where name = ?", kept);
				this.admin.update("insert into lock_fence (name, token) values (?, 1)", kept + "." + number);
			}
			this.admin.update("insert into lock_fence (name, token) values (?, 1)", name("b", 30) + "." + number);
			if (call.contains("skip locked")) {
				this.admin.update("update lock_fence set token = 2, raised_at = " + ago(0) + " where name = ?",
						name("b", 10));
			}
		}), this.schema).finish();
		assertThat(names("b")).filteredOn((name) -> !name.contains(".")).containsExactly(name("b", 10), name("b", 20));
	}

	@ParameterizedTest
	@MethodSource("servers")
	void lockedTableDoesNotKeepTheConnection(String database) throws SQLException {
		start(database);
		fill("old", 3, WEEK + 10);
		Connection maintenance = lockTable();
		CleaningInstance instance = instance();
		instance.step();
		assertThat(new JdbcTemplate(this.pool).queryForObject("select 1", Integer.class)).isOne();
		maintenance.close();
		instance.finish();
		assertThat(count("old")).isZero();
		assertThat(this.warnings.messages()).isEmpty();
	}

	@Test
	void tableThatStaysLockedIsReportedOnce() throws SQLException {
		start("postgresql");
		CleaningInstance instance = instance();
		instance.transact("order", 1);
		lockTable();
		instance.finish();
		assertThat(this.warnings.messages()).singleElement()
			.asString()
			.contains("public.lock_fence", "locked the table");
	}

	@Test
	void missingPrivilegeIsReportedOnceAndTheRemedyHelps() throws SQLException {
		start("postgresql");
		fill("old", 3, WEEK + 10);
		String user = "clerk_of_" + this.postgres.name();
		this.admin.execute("create role " + user + " login; grant select on lock_fence to " + user);
		this.pool.setJdbcUrl(this.url.replace("user=postgres", "user=" + user));
		CleaningInstance instance = instance();
		instance.finish();
		assertThat(this.warnings.messages()).as("warnings of a DataSource that only reads").isEmpty();
		this.admin.execute("grant insert, update on lock_fence to " + user);
		for (int token = 1; token <= 3; token++) {
			instance.pass(Duration.ofMinutes(6));
			instance.transact("order", token);
			instance.finish();
		}
		assertThat(this.warnings.messages()).singleElement().asString().contains("public.lock_fence", "'delete'");
		this.admin.execute("grant delete on lock_fence to " + user);
		instance.pass(Duration.ofMinutes(6));
		instance.transact("order", 4);
		instance.finish();
		assertThat(count("old")).isZero();
	}

	@Test
	void furtherDatabaseMayBeAReplicaUntilATransactionIsFencedInIt() throws SQLException {
		start("h2");
		fill("old", 3, WEEK + 10);
		CleaningInstance instance = new CleaningInstance(this.pool, null, null);
		instance.prepare();
		instance.finish();
		assertThat(this.admin.queryForList("select name from lock_fence")).hasSize(3);
		instance.transact("order", 1);
		instance.finish();
		assertThat(count("old")).isZero();
	}

	@Test
	void nothingIsInsertedWhileTheTableLacksItsKey() throws SQLException {
		start("postgresql");
		this.admin.execute("alter table lock_fence drop constraint lock_fence_pkey");
		instance().finish();
		assertThat(this.admin.queryForList("select name from lock_fence")).isEmpty();
	}

	@Test
	void partitionedTableIsCleaned() throws SQLException {
		start("postgresql");
		this.admin.execute("""
				alter table lock_fence rename to plain;
				create table lock_fence (like plain including all) partition by hash (name);
				create table even partition of lock_fence for values with (modulus 2, remainder 0);
				create table odd partition of lock_fence for values with (modulus 2, remainder 1)""");
		fill("kept", 100, 0);
		fill("old", MANY, WEEK + 10);
		instance().finish();
		assertThat(List.of(count("kept"), count("old"))).containsExactly(100, 0);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void ownTableOfATenantIsCleanedToo(String database) {
		TenantDatabase tenants = new TenantDatabase(database, open(PostgresDatabase.create()));
		String own = tenants.schema("own");
		tenants.addFenceTable(own);
		List<String> schemas = List.of(tenants.shared(), own);
		schemas.forEach((each) -> tenants.admin()
			.update("insert into " + tenants.quote(each)
					+ ".lock_fence values ('shop/old', 7, timestamp '2020-01-01 00:00:00')"));
		CleaningInstance instance = new CleaningInstance(tenants.dataSource(), tenants.shared());
		instance.finish();
		tenants.choose(own);
		instance.transact("order", 8);
		tenants.choose(tenants.schema("bare"));
		instance.finish();
		assertThat(schemas).allSatisfy((each) -> assertThat(tenants.tokens(each)).contains(8L).doesNotContain(7L));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void databasesBehindARouterAreReportedOnce(boolean isAfterTheFirstSweep) throws SQLException {
		start("postgresql");
		Map<Object, Object> targets = new HashMap<>();
		targets.put("same", new DriverManagerDataSource(this.url + "&ApplicationName=same"));
		for (String name : List.of("a", "b")) {
			DataSource own = open(PostgresDatabase.create()).dataSource();
			FencedDatabases.withConnection(own, new Fence("lock_")::createTable);
			targets.put(name, own);
		}
		AtomicReference<String> tenant = new AtomicReference<>();
		AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
			@Override
			protected Object determineCurrentLookupKey() {
				return tenant.get();
			}
		};
		router.setTargetDataSources(targets);
		router.setDefaultTargetDataSource(this.pool);
		router.afterPropertiesSet();
		// The warnings restore the level when they are closed
		((Logger) LoggerFactory.getLogger(FenceCleanup.class)).setLevel(Level.INFO);
		CleaningInstance instance = new CleaningInstance(router, null, this.schema);
		for (String name : isAfterTheFirstSweep ? List.of("same", "a", "b", "a") : List.of("a", "b")) {
			tenant.set(name);
			instance.transact("order", 1);
			tenant.set(null);
			instance.finish();
			assertThat(this.warnings.messages()).as(name).hasSize(name.equals("same") ? 0 : 1);
		}
		assertThat(this.warnings.messages().get(0)).contains("public.lock_fence", "tenants", "'raised_at'");
	}

	@ParameterizedTest
	@MethodSource("servers")
	void anotherUrlOfTheSameDatabaseIsNotReported(String database) throws SQLException {
		start(database);
		DelegatingDataSource router = new DelegatingDataSource(
				new DriverManagerDataSource(this.url + "&connectTimeout=360000"));
		((Logger) LoggerFactory.getLogger(FenceCleanup.class)).setLevel(Level.INFO);
		CleaningInstance instance = new CleaningInstance(router, this.schema);
		instance.transact("order", 1);
		router.setTargetDataSource(this.pool);
		instance.finish();
		assertThat(this.warnings.messages()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "preferQueryMode=simple", "autosave=always&cleanupSavepoints=true", "prepareThreshold=1" })
	void optionOfThePostgresDriverMakesNoDifference(String option) throws SQLException {
		start("postgresql");
		this.pool.setJdbcUrl(this.url + "&" + option);
		this.pool.setTransactionIsolation("TRANSACTION_REPEATABLE_READ");
		requireCleaned();
	}

	@Test
	@Installed("pgbouncer")
	void worksBehindPgBouncer() throws SQLException {
		start("postgresql");
		this.pool.setJdbcUrl(open(InstalledServer.pgBouncer(this.postgres)).url() + "&prepareThreshold=0");
		requireCleaned();
		assertThat(new JdbcTemplate(this.pool).queryForObject("show statement_timeout", String.class)).isEqualTo("0");
	}

	@Installed({ "mariadbd", "mysqld" })
	@ParameterizedTest
	@ValueSource(strings = { "mariadb", "mysql" })
	void worksWithABinaryLogOfStatements(String database) throws SQLException {
		String[] options = { "--log-bin=binlog", "--server-id=1", "--binlog-format=STATEMENT" };
		start(database,
				open(database.equals("mysql") ? InstalledServer.mySql(options) : InstalledServer.mariaDb(options))
					.url());
		requireCleaned();
	}

	private void requireCleaned() {
		fill("old", MANY, WEEK + 10);
		fill("recent", 3, 0);
		instance().finish();
		assertThat(List.of(count("old"), count("recent"))).containsExactly(0, 3);
	}

	private void start(String database) throws SQLException {
		if (database.startsWith("m")) {
			Assumptions.assumeTrue(Programs.find(database + "d").isPresent(), database + " is not installed");
		}
		this.postgres = database.equals("postgresql") ? open(PostgresDatabase.create()) : null;
		start(database, switch (database) {
			case "postgresql" -> this.postgres.url();
			case "mariadb" -> SharedDatabases.mariaDb();
			case "mysql" -> SharedDatabases.mySql();
			default -> "jdbc:h2:mem:" + UUID.randomUUID() + ";LOCK_TIMEOUT=3600000";
		});
	}

	private void start(String database, String address) throws SQLException {
		this.product = database;
		this.url = address;
		Connection connection = connect();
		new Fence("lock_").createTable(connection);
		this.schema = new Fence("lock_").schemaOfTable(connection);
		this.admin = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
		// Creating the database would wait for a locked table
		this.pool.setJdbcUrl(address.replace("createDatabaseIfNotExist=true", "createDatabaseIfNotExist=false"));
		this.pool.setMaximumPoolSize(1);
		this.pool.setConnectionTimeout(TestTimeouts.MILLIS);
	}

	private CleaningInstance instance() {
		return new CleaningInstance(this.pool, this.schema);
	}

	/** On a slow machine, a step may time out and has to be repeated. */
	private void takeFirstPage(CleaningInstance instance) {
		while (count("old") == MANY) {
			instance.step();
		}
	}

	private Connection lockTable() throws SQLException {
		Connection connection = connect();
		connection.setAutoCommit(false);
		new JdbcTemplate(new SingleConnectionDataSource(connection, true))
			.execute(this.product.equals("postgresql") ? "lock table lock_fence" : "lock tables lock_fence write");
		return connection;
	}

	/** Adds rows whose names are so long that few of them fill a block. */
	private void fill(String lock, int rows, int minutesOld) {
		String numbers = switch (this.product) {
			case "postgresql" -> "generate_series(1, " + rows + ") as n (x)";
			case "h2" -> "system_range(1, " + rows + ")";
			default -> "(with recursive d (i) as (select 0 union all select i + 1 from d where i < 99) "
					+ "select a.i * 100 + b.i + 1 as x from d a, d b) n where x <= " + rows;
		};
		this.admin.update("insert into lock_fence select concat('" + name(lock, 0).replace("100000", "")
				+ "', 100000 + x), 1, " + ago(minutesOld) + " from " + numbers);
	}

	private static String name(String lock, int key) {
		return "shop/" + lock + "/" + "k".repeat(200) + (100_000 + key);
	}

	private void ageClaim(int minutes) {
		this.admin.update("update lock_fence set raised_at = " + ago(minutes) + " where name = '#cleanup'");
	}

	private static String ago(int minutes) {
		return "current_timestamp - interval '" + minutes + "' minute";
	}

	private List<String> names(String lock) {
		return this.admin.queryForList("select name from lock_fence where name like ? order by name", String.class,
				"shop/" + lock + "/%");
	}

	private int count(String lock) {
		return names(lock).size();
	}

	/** Returns the pool, which first shows each statement and each commit to a test. */
	private DataSource watched(Consumer<String> calls) {
		return new DelegatingDataSource(this.pool) {

			@Override
			public Connection getConnection() throws SQLException {
				Connection connection = super.getConnection();
				return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(),
						new Class<?>[] { Connection.class }, (proxy, method, arguments) -> {
							if (method.getName().matches("prepareStatement|commit")) {
								calls.accept((arguments != null) ? (String) arguments[0] : "commit");
							}
							try {
								return method.invoke(connection, arguments);
							}
							catch (InvocationTargetException ex) {
								throw ex.getTargetException();
							}
						});
			}

		};
	}

	private Connection connect() throws SQLException {
		return open(DriverManager.getConnection(this.url));
	}

	private <T extends AutoCloseable> T open(T resource) {
		this.opened.add(0, resource);
		return resource;
	}

}
