package io.quorumlock.jdbc.node;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.LeaseTables;
import io.quorumlock.jdbc.store.PostgresLeaseTables;
import io.quorumlock.jdbc.store.RollCallParticipant;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.node.NodeDecision;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.testing.Tokens;

/**
 * The tables of a real database, on a connection whose clock stands still until the test
 * moves it.
 */
public final class TimedDatabase implements AutoCloseable {

	private static Instant clockOfH2 = Instant.EPOCH;

	private final Connection connection;

	private final Dialect dialect;

	/** In the middle of a millisecond, as MySQL's clock is set to a rounded number. */
	private Instant now = Instant.EPOCH.plus(Tokens.now(), ChronoUnit.MICROS)
		.truncatedTo(ChronoUnit.MILLIS)
		.plusNanos(500_000);

	public TimedDatabase(DataSource dataSource) throws SQLException {
		this.connection = dataSource.getConnection();
		this.dialect = Dialect.of(this.connection);
		Schema.run(this.connection, Schema.script(this.dialect, "lock_"));
		if (this.dialect == Dialect.H2) {
			execute("set builtin_alias_override true",
					"create alias current_timestamp for '" + TimedDatabase.class.getName() + ".clockOfH2'");
		}
		if (this.dialect == Dialect.POSTGRESQL) {
			execute("set search_path = public, pg_catalog", "create function clock_timestamp() returns timestamptz "
					+ "language sql as $$ select current_setting('test.now')::timestamptz $$");
		}
		advance(Duration.ZERO);
	}

	/** Called by H2. */
	public static Instant clockOfH2() {
		return clockOfH2;
	}

	/** Returns the connection whose clock stands still. */
	public Connection connection() {
		return this.connection;
	}

	public long nowMicros() {
		return ChronoUnit.MICROS.between(Instant.EPOCH, this.now);
	}

	void advance(Duration duration) {
		this.now = this.now.plus(duration);
		switch (this.dialect) {
			case H2 -> clockOfH2 = this.now;
			case POSTGRESQL -> execute("set test.now = '" + this.now + "'");
			default -> execute("set timestamp = " + this.now.getEpochSecond() + " + " + this.now.getNano() + "e-9");
		}
	}

	/** A node that also tells what it publishes, as not every database can send that. */
	LeaseStore store(NodeRules rules, Consumer<NodeDecision.Message> published) throws SQLException {
		LeaseTables tables = tables(rules, participant("timed", true));
		InvocationHandler recorder = (proxy, method, arguments) -> {
			Object result = method.invoke(tables, arguments);
			if (arguments != null && arguments[arguments.length - 1] instanceof List<?> messages
					&& !Boolean.FALSE.equals(result)) {
				messages.stream()
					.filter(NodeDecision.Message.class::isInstance)
					.map(NodeDecision.Message.class::cast)
					.forEach(published);
			}
			return result;
		};
		Class<?>[] types = { LeaseTables.class };
		return new LeaseStore((LeaseTables) Proxy.newProxyInstance(getClass().getClassLoader(), types, recorder),
				rules);
	}

	SqlLeaseTables tables(NodeRules rules, RollCallParticipant participant) throws SQLException {
		SqlLeaseTables tables = SqlLeaseTables.on(this.connection, this.dialect, "lock_", rules, participant);
		if (tables instanceof PostgresLeaseTables postgres) {
			postgres.loggedValues().table().check();
		}
		return tables;
	}

	static RollCallParticipant participant(String member, boolean usesRollCall) {
		return new RollCallParticipant(new RegisteredLockManager("shop", member, Duration.ofMinutes(3)), usesRollCall);
	}

	/** PostgreSQL passes over a waiter on whose channel nobody listens. */
	void listen(String channel) {
		if (this.dialect == Dialect.POSTGRESQL) {
			execute(PostgresLeaseTables.listen(channel));
		}
	}

	/** Returns the statement with which versions 0.2 and 0.3 store a longer guard. */
	String raiseGuardAsOlderVersion(long millis) {
		return "update lock_node set longest_lease = " + millis + ", written_by = "
				+ ((this.dialect == Dialect.POSTGRESQL) ? "pg_current_xact_id()::xid" : "0") + " where id = 1";
	}

	/** Registers an instance in the table of instances. */
	void register(String member, Duration lifetime) {
		execute("insert into lock_instance (namespace, instance, format, expires_at) values ('shop', '" + member
				+ "', '1', " + this.now.plus(lifetime).toEpochMilli() + ")");
	}

	void empty() {
		if (this.dialect == Dialect.POSTGRESQL) {
			execute("delete from lock_text where name <> ''");
		}
		execute("delete from lock_name", "delete from lock_session", "delete from lock_node", "delete from lock_usage",
				"insert into lock_usage (id, longest_lease) values (1, 0)");
	}

	void restart() {
		execute("delete from lock_node");
	}

	void execute(String... statements) {
		try (Statement statement = this.connection.createStatement()) {
			for (String each : statements) {
				statement.execute(each);
			}
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public void close() throws SQLException {
		this.connection.close();
	}

}
