package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import io.quorumlock.LockName;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * An operator follows the advice of the log, while former holders of two locks are frozen
 * in their transactions. Only the one that blocks the call may be ended.
 */
@Tag("gate")
class FenceBlockerTests {

	private static final Pattern ENDING = Pattern.compile("which '([^']+)' ends");

	private static final Pattern SEARCH = Pattern.compile("\"(select [^\"]+)\"");

	private final List<AutoCloseable> opened = new ArrayList<>();

	private final List<Runnable> delayed = new CopyOnWriteArrayList<>();

	private final Warnings warnings = new Warnings(TransactionFence.class);

	private boolean isPostgres;

	private String url;

	private JdbcTemplate admin;

	@AfterEach
	void close() throws Exception {
		this.warnings.close();
		for (AutoCloseable each : this.opened) {
			each.close();
		}
	}

	@Test
	void logOfPostgresNamesTheStatementThatEndsTheSession() throws SQLException {
		start(open(PostgresDatabase.create()).url());
		followLog();
	}

	@Installed({ "mariadbd", "mysqld" })
	@ParameterizedTest
	@ValueSource(strings = { "mariadb", "mysql" })
	void logNamesTheStatementIfTheUserHasTheRights(String product) throws SQLException {
		String user = startAsUser(product);
		this.admin.execute("grant process on *.* to " + user);
		if (product.equals("mysql")) {
			this.admin.execute("grant select on performance_schema.data_lock_waits to " + user);
		}
		followLog();
	}

	/** A further call stands in the queue ahead of the call that writes the log. */
	private void followLog() throws SQLException {
		Connection other = freeze("account-2");
		freeze("account", 1).commit();
		freeze("account");
		CompletableFuture<Void> ofOther = call("account-2", 3, TestTimeouts.LIMIT, 1);
		CompletableFuture<Void> ahead = call("account", 3, TestTimeouts.LIMIT, 2);
		CompletableFuture<Void> next = call("account", 4, TestTimeouts.LIMIT, 3);
		List<String> statements = endings(warning());
		assertThat(statements).hasSize(1);
		new JdbcTemplate(new DriverManagerDataSource(this.url)).execute(statements.get(0));
		next.join();
		ahead.exceptionally((failure) -> null).join();
		other.commit();
		ofOther.join();
	}

	@Installed({ "mariadbd", "mysqld" })
	@ParameterizedTest
	@ValueSource(strings = { "mariadb", "mysql" })
	void ordinaryUserGetsAQueryForTheAdministrator(String product) throws SQLException {
		startAsUser(product);
		Connection other = freeze("other");
		freeze("account");
		CompletableFuture<Void> next = call("account", 3, TestTimeouts.LIMIT, 1);
		String warning = warning();
		assertThat(warning).contains("'process'").doesNotContainPattern(ENDING);
		this.admin.queryForList(SEARCH.matcher(warning).results().findFirst().orElseThrow().group(1), String.class)
			.stream()
			.distinct()
			.forEach(this.admin::execute);
		next.join();
		other.commit();
	}

	/** That is all that the log gets if the pool has no second connection. */
	@Installed({ "mariadbd", "mysqld" })
	@ParameterizedTest
	@ValueSource(strings = { "mariadb", "mysql" })
	void exceptionNamesTheSessionThatStandsStill(String product) throws SQLException {
		String user = startAsUser(product);
		this.admin.execute("grant process on *.* to " + user);
		freeze("account");
		Await.sparinglyUntil("the exception names a session", () -> {
			List<String> statements = endings(
					catchThrowable(call("account", 3, Duration.ofSeconds(1), 0)::join).getMessage());
			assertThat(statements).hasSizeLessThan(2);
			statements.forEach(this.admin::execute);
			return !statements.isEmpty();
		});
		call("account", 4, TestTimeouts.LIMIT, 0).join();
	}

	@Test
	@Installed("mysqld")
	void logOfMySqlNamesTheProbableSessionWithoutThePerformanceSchema() throws SQLException {
		String user = startAsUser("mysql");
		this.admin.execute("grant process on *.* to " + user);
		freeze("account");
		CompletableFuture<Void> next = call("account", 3, TestTimeouts.LIMIT, 1);
		String warning = warning();
		assertThat(warning).contains("probably session");
		assertThat(endings(warning)).hasSize(1).allSatisfy(this.admin::execute);
		next.join();
	}

	@Test
	@Installed("pgbouncer")
	void logNamesTheProbableSessionBehindPgBouncer() throws SQLException {
		PostgresDatabase database = open(PostgresDatabase.create());
		start(database.url());
		this.url = open(InstalledServer.pgBouncer(database)).url() + "&prepareThreshold=0";
		freeze("account");
		CompletableFuture<Void> next = call("account", 3, TestTimeouts.LIMIT, 1);
		String warning = warning();
		assertThat(warning).contains("probably session");
		assertThat(endings(warning)).hasSize(1).allSatisfy(this.admin::execute);
		next.join();
	}

	private void start(String address) throws SQLException {
		this.url = address;
		this.isPostgres = address.startsWith("jdbc:postgresql");
		Connection connection = open(DriverManager.getConnection(address));
		new Fence("lock_").createTable(connection);
		this.admin = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
	}

	/** Goes on as a user who may only use one database, and returns that user. */
	private String startAsUser(String product) throws SQLException {
		start(product.equals("mysql") ? SharedDatabases.mySql() : SharedDatabases.mariaDb());
		String database = this.admin.queryForObject("select database()", String.class);
		String user = "clerk_of_" + database + "@'127.0.0.1'";
		this.admin.execute("create user " + user);
		this.admin.execute("grant all on " + database + ".* to " + user);
		this.url = this.url.replace("user=root", "user=clerk_of_" + database);
		return user;
	}

	private Connection freeze(String name) throws SQLException {
		return freeze(name, 2);
	}

	private Connection freeze(String name, long token) throws SQLException {
		Connection connection = DriverManager.getConnection(this.url);
		// MySQL's driver fails to close a connection whose session was ended
		this.opened.add(0, () -> connection.abort(Runnable::run));
		connection.setAutoCommit(false);
		new Fence("lock_").enter(connection, Fence.State.NEW, name, token, 0);
		return connection;
	}

	/** Starts a call, and returns when the given number of calls wait. */
	private CompletableFuture<Void> call(String lock, long token, Duration limit, int waiters) {
		DataSource dataSource = new DriverManagerDataSource(this.url);
		TransactionFence fence = new TransactionFence(new Fence("lock_"), dataSource, (any) -> null,
				(name) -> List.of(name.name()), Ticker.system(), (task) -> {
					this.delayed.add(0, task);
					return () -> this.delayed.remove(task);
				}, limit);
		CompletableFuture<Void> call = CompletableFuture.runAsync(() -> TenantDatabase.locked(LockName.of(lock), token,
				TenantDatabase.fenced(new DataSourceTransactionManager(dataSource), fence), () -> {
				}), (task) -> new Thread(task).start());
		// InnoDB renews its views only if nobody has read them for a moment
		Await.sparinglyUntil("the call waits", () -> this.admin
			.queryForList(this.isPostgres
					? "select pid from pg_stat_activity where wait_event_type = 'Lock' and datname = current_database()"
					: "select trx_id from information_schema.innodb_trx join information_schema.processlist "
							+ "on id = trx_mysql_thread_id where trx_state = 'LOCK WAIT' and db = database()")
			.size() >= waiters);
		return call;
	}

	/** Returns the warning of the latest call. */
	private String warning() {
		this.delayed.get(0).run();
		assertThat(this.warnings.messages()).hasSize(1);
		return this.warnings.messages().get(0);
	}

	private static List<String> endings(String message) {
		return ENDING.matcher(message).results().map((found) -> found.group(1)).toList();
	}

	private <T extends AutoCloseable> T open(T resource) {
		this.opened.add(0, resource);
		return resource;
	}

}
