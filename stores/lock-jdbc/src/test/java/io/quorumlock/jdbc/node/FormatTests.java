package io.quorumlock.jdbc.node;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.List;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Instances of other versions that use the same tables.
 */
class FormatTests {

	private static PostgresDatabase database;

	@BeforeAll
	static void start() {
		database = PostgresDatabase.create();
	}

	@AfterAll
	static void stop() {
		if (database != null) {
			database.close();
		}
	}

	@Test
	void instanceIsRegisteredAsLongAsItRuns() {
		try (DatabaseClient client = client("own", true).connected()) {
			assertThat(instances("own")).containsExactly("shop 1", " 1");
			assertThat(client.answers(new Operation.QueryOwner("a"))).hasOnlyElementsOfType(Answer.Free.class);
		}
		Await.until("its entry is gone", () -> instances("own"), (seen) -> seen.equals(List.of(" 1")));
	}

	@Test
	void laterFormatIsRefusedUntilItsInstancesAreGone() {
		try (DatabaseClient first = client("later", true).connected()) {
			first.answers(new Operation.QueryStatus(0));
		}
		database.execute("insert into later.lock_instance values ('bank', 'bank-1', '2 whatever', 9000000000000000)");
		try (DatabaseClient client = client("later", true)) {
			client.node.start().toCompletableFuture().join();
			assertThat(client.node.problem()).hasValue(new NodeProblem(NodeProblem.Kind.NODE_SET,
					"instance bank-1 keeps locks in format 2, and this version knows only format 1; stop all instances "
							+ "of one version before you start the other"));
			database.execute("delete from later.lock_instance where instance = 'bank-1'");
			Await.until("the node is connected", client.node::connected);
		}
	}

	@Test
	void tablesThatALaterVersionHasChangedAreRefused() {
		database.execute("create schema changed; " + Schema.script(Dialect.POSTGRESQL, "changed.lock_")
				+ "; update changed.lock_instance set format = '2'");
		try (DatabaseClient client = client("changed", false)) {
			client.node.start().toCompletableFuture().join();
			assertThat(client.node.problem()).map(NodeProblem::reason)
				.hasValue("the tables for locks are in format 2, and this version knows only format 1; use the version "
						+ "that has upgraded them");
		}
	}

	@Test
	void tablesOfTheLastVersionWork() {
		String latest = Schema.upgradeScript(Dialect.POSTGRESQL, "last.lock_");
		database.execute("create schema last; " + Schema.script(Dialect.POSTGRESQL, "last.lock_").replace(latest, ""));
		try (DatabaseClient client = client("last", false).connected()) {
			assertThat(client.answers(new Operation.QueryOwner("a"))).hasOnlyElementsOfType(Answer.Free.class);
			assertThat(database.query("select to_regclass('last.lock_instance')")).containsOnlyNulls();
		}
		try (DatabaseClient client = client("last", true).connected()) {
			assertThat(instances("last")).containsExactly("shop 1", " 1");
		}
	}

	@Test
	void nobodyWaitsForAnUpgradeOfTheTables() {
		try (DatabaseClient first = client("upgraded", true).connected()) {
			requireGrant(first, "a");
			// Leases take that long, so a new incarnation would have to wait
			database.execute("update upgraded.lock_usage set longest_lease = " + TestTimeouts.LEASE_TIME.toMillis());
			// As the last version has left them
			database.execute("drop table upgraded.lock_instance; delete from upgraded.lock_name where name = ''; "
					+ "delete from upgraded.lock_session where id = ''; delete from upgraded.lock_node where id = 2");
			try (DatabaseClient next = client("upgraded", true).connected()) {
				requireGrant(next, "b");
			}
		}
	}

	private static void requireGrant(DatabaseClient client, String name) {
		SessionId session = new SessionId("session-for-" + name);
		assertThat(client.answers(new Operation.Open(session, TestTimeouts.LEASE_TIME.toMillis(), "holder", "replies"),
				new Operation.Acquire(session, 1, name, Tokens.now(), 1, false)))
			.containsExactly(new Answer.Ok(), new Answer.Granted());
	}

	private static List<String> instances(String schema) {
		return database.query("select namespace || ' ' || split_part(format, ' ', 1) from " + schema
				+ ".lock_instance order by 1 desc");
	}

	private static DatabaseClient client(String schema, boolean create) {
		database.execute("create schema if not exists " + schema);
		return new DatabaseClient(withoutAbort(DataSource.class, database.dataSource()),
				Managers.PATIENT.withTables(schema + ".lock_", create));
	}

	/**
	 * A node that is closed aborts its connection after a second, in which a slow machine
	 * may not have removed its entry yet.
	 */
	private static <T> T withoutAbort(Class<T> type, T target) {
		InvocationHandler handler = (proxy, method, arguments) -> {
			try {
				return switch (method.getName()) {
					case "abort" -> null;
					case "getConnection" ->
						withoutAbort(Connection.class, (Connection) method.invoke(target, arguments));
					default -> method.invoke(target, arguments);
				};
			}
			catch (InvocationTargetException ex) {
				throw ex.getCause();
			}
		};
		return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, handler));
	}

}
