package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.NameColumnCodec;
import io.quorumlock.jdbc.store.PostgresLeaseTables;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;
import io.quorumlock.testing.RollCallContract;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/**
 * The contract on PostgreSQL, with the messages that it really sends.
 */
class PostgresContractTests extends DatabaseNodeContract {

	private static final String MARKER = "that is all";

	private PostgresDatabase database;

	private DataSource dataSource;

	private final Map<String, String> channels = new HashMap<>();

	private Connection listening;

	@Override
	DataSource dataSource() {
		this.database = PostgresDatabase.create();
		this.dataSource = logIn(this.database);
		return this.dataSource;
	}

	/** Returns the database and the user with which the contract runs. */
	DataSource logIn(PostgresDatabase empty) {
		return empty.dataSource();
	}

	@BeforeAll
	void listen() throws SQLException {
		this.listening = this.dataSource.getConnection();
		List<String> all = new ArrayList<>(REPLY_CHANNELS);
		all.add(MARKER);
		try (Statement statement = this.listening.createStatement()) {
			for (String each : all) {
				this.channels.put(NameColumnCodec.channel(each), each);
				statement.execute(PostgresLeaseTables.listen(each));
			}
		}
	}

	@AfterAll
	void stop() throws SQLException {
		if (this.listening != null) {
			this.listening.close();
			this.database.close();
		}
	}

	@Override
	protected List<String> heard() {
		List<String> heard = new ArrayList<>();
		try (Statement statement = this.listening.createStatement()) {
			statement.execute("select pg_notify('" + NameColumnCodec.channel(MARKER) + "', '')");
			while (true) {
				for (PGNotification each : this.listening.unwrap(PGConnection.class)
					.getNotifications(TestTimeouts.MILLIS)) {
					String channel = this.channels.get(each.getName());
					if (channel.equals(MARKER)) {
						return heard;
					}
					heard.add(channel + " " + each.getParameter());
				}
			}
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Nested
	class RollCall extends RollCallContract {

		@Override
		protected BatchResult submitWithoutRollCall(List<Operation> operations) {
			return submitSwitchedOff(operations);
		}

		@Override
		protected BatchResult submit(List<Operation> operations) {
			return submit(1, operations);
		}

		@Override
		protected BatchResult submit(long connection, List<Operation> operations) {
			return PostgresContractTests.this.submit(connection, operations);
		}

		@Override
		protected void advance(Duration duration) {
			PostgresContractTests.this.advance(duration);
		}

		@Override
		protected Duration fenceRetention() {
			return PostgresContractTests.this.fenceRetention();
		}

		@Override
		protected Duration maxClockSkew() {
			return PostgresContractTests.this.maxClockSkew();
		}

		@Override
		protected void empty() {
			PostgresContractTests.this.empty();
		}

		@Override
		protected void restart() {
			PostgresContractTests.this.restart();
		}

		@Override
		protected List<String> heard() {
			return PostgresContractTests.this.heard();
		}

	}

}
