package io.quorumlock.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.LeaseTables;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Decision;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.testing.LeaseNodeContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/**
 * The contract on a database, whose clock stands still until the test moves it. What is
 * published is recorded, as not every database can do that.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DatabaseNodeContract extends LeaseNodeContract {

	private final List<String> published = new ArrayList<>();

	/** In the middle of a millisecond, as MySQL's clock is set to a rounded number. */
	private Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS).plusNanos(500_000);

	private Connection connection;

	private LeaseStore store;

	abstract DataSource dataSource() throws SQLException;

	/** Sets the clock that the statements of the node read. */
	abstract void setClock(Instant now);

	@BeforeAll
	void connect() throws SQLException {
		this.connection = dataSource().getConnection();
		Dialect dialect = Dialect.of(this.connection);
		Schema.create(this.connection, dialect, "lock_");
		NodeRules rules = new NodeRules(maxClockSkew(), fenceRetention());
		this.store = new LeaseStore(recording(SqlLeaseTables.on(this.connection, dialect, "lock_", rules)), rules);
		setClock(this.now);
	}

	private LeaseTables recording(LeaseTables tables) {
		InvocationHandler recorder = (proxy, method, arguments) -> {
			Object result = method.invoke(tables, arguments);
			if (arguments != null && arguments[arguments.length - 1] instanceof List<?> messages
					&& !Boolean.FALSE.equals(result)) {
				messages.stream()
					.map(Decision.Message.class::cast)
					.filter((message) -> REPLY_CHANNELS.contains(message.channel()))
					.forEach((message) -> this.published.add(message.channel() + " " + message.text()));
			}
			return result;
		};
		return (LeaseTables) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { LeaseTables.class },
				recorder);
	}

	@AfterAll
	void disconnect() throws SQLException {
		this.connection.close();
	}

	final void execute(String... statements) {
		try (var statement = this.connection.createStatement()) {
			for (String each : statements) {
				statement.execute(each);
			}
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	protected void empty() {
		execute("delete from lock_name", "delete from lock_session", "delete from lock_node", "delete from lock_usage",
				"insert into lock_usage (id, longest_lease) values (1, 0)");
	}

	@Override
	protected void restart() {
		execute("delete from lock_node");
	}

	@Override
	protected BatchResult submit(List<Operation> operations) {
		return submit(1, operations);
	}

	@Override
	protected BatchResult submit(long number, List<Operation> operations) {
		try {
			return new BatchResult.Answered(this.store.run(operations, number));
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	protected void advance(Duration duration) {
		this.now = this.now.plus(duration).plusMillis(1);
		setClock(this.now);
	}

	@Override
	protected List<String> heard() {
		List<String> heard = List.copyOf(this.published);
		this.published.clear();
		return heard;
	}

	@Override
	protected Duration fenceRetention() {
		return Duration.ofSeconds(1);
	}

	@Override
	protected Duration maxClockSkew() {
		return Duration.ofMillis(500);
	}

}
