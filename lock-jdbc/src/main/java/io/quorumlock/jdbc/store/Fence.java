package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * Keeps a transaction of a former holder from committing after one of a later holder has
 * begun. A row for each lock has the highest token so far, and stays locked until the
 * transaction ends: the first transaction of the next holder waits for it, and later ones
 * of the former holder find a higher token. Thread-safe.
 */
public final class Fence {

	/** The point behind which the work of a new transaction begins. */
	private static final String BEGINNING = "begun_under_lock";

	private static final String MARK = "savepoint " + BEGINNING;

	private static final int MAX_REMEMBERED = 1000;

	private static final int MAX_TRIES = 10;

	private static final int MAX_FORGOTTEN = 10_000;

	private final String prefix;

	/** The tokens with which transactions of this process have begun. */
	private final Map<String, Long> raised = new LinkedHashMap<>(16, 0.75f, true) {

		private static final long serialVersionUID = 1L;

		@Override
		protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
			return size() > MAX_REMEMBERED;
		}

	};

	public Fence(String prefix) {
		this.prefix = prefix;
	}

	/** Creates the table if it is missing. */
	public void createTable(Connection connection) throws SQLException {
		try {
			requireTable(connection);
		}
		catch (SQLException ex) {
			if (!Schema.isMissing(ex)) {
				throw ex;
			}
			try {
				Schema.run(connection, Schema.fenceScript(Dialect.of(connection), this.prefix));
			}
			catch (SQLException refused) {
				// Fails too, unless another instance has created it at the same moment
				requireTable(connection);
			}
		}
	}

	public void requireTable(Connection connection) throws SQLException {
		token(new Entry(connection, Dialect.of(connection), State.RUNNING, 0),
				"select token from lock_fence where name = ?", "");
	}

	/**
	 * Forgets locks under which no transaction has begun for a long time. One by one, as
	 * a database may lock all rows that it looks at.
	 */
	public void forget(Connection connection, Instant oldest) throws SQLException {
		try (PreparedStatement old = connection
			.prepareStatement(named("select name from lock_fence where raised_at < ?"));
				PreparedStatement delete = connection
					.prepareStatement(named("delete from lock_fence where name = ? and raised_at < ?"))) {
			delete.setQueryTimeout(1);
			delete.setTimestamp(2, Timestamp.from(oldest));
			old.setMaxRows(MAX_FORGOTTEN);
			old.setTimestamp(1, Timestamp.from(oldest));
			try (ResultSet rows = old.executeQuery()) {
				while (rows.next()) {
					delete.setString(1, rows.getString(1));
					delete.executeUpdate();
				}
			}
		}
	}

	/**
	 * Lets a transaction go on under a lock. Waits for transactions of former holders
	 * that have not ended.
	 * @param seconds how long each statement may take, 0 for any time
	 * @return whether it may go on
	 */
	public Outcome enter(Connection connection, State state, String name, long token, int seconds) throws SQLException {
		Entry entry = new Entry(connection, Dialect.of(connection), state, seconds);
		String key = NameColumn.of(name, connection);
		String read = "select token from lock_fence where name = ?"
				+ ((state == State.ONE_OF_SEVERAL) ? entry.dialect.shared() : entry.dialect.sharedRow());
		for (int i = 0; i < MAX_TRIES; i++) {
			if (i > 0 || isRaised(key, token)) {
				Long present = token(entry, read, key);
				if (present != null && present > token) {
					return Outcome.REFUSED;
				}
				if (present != null && present == token) {
					noteRaised(key, token);
					if (i > 0) {
						mark(entry);
					}
					return Outcome.ENTERED;
				}
			}
			boolean raised = raise(entry, key, token);
			if (raised || state == State.ONE_OF_SEVERAL) {
				noteRaised(key, token);
			}
			if (state == State.ONE_OF_SEVERAL) {
				connection.commit();
				return Outcome.COMMITTED;
			}
			if (raised) {
				return Outcome.ENTERED;
			}
		}
		throw new SQLException("The fence of lock '" + name + "' could not be raised: too many concurrent changes");
	}

	/**
	 * Keeps the tokens that a transaction has raised, and rolls back all that was done
	 * after it had begun. Otherwise a former holder could go on if only a part of the
	 * work of the later one is rolled back.
	 */
	public static void rollBackTheRest(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute("rollback to savepoint " + BEGINNING);
		}
		connection.commit();
	}

	/** A few words on each transaction for which one waits; empty if not known. */
	public static String blockers(Connection waiting, Connection other) throws SQLException {
		if (Dialect.of(other) != Dialect.POSTGRESQL) {
			return "";
		}
		try (PreparedStatement statement = other
			.prepareStatement("select 'session ' || pid || ' of ' || coalesce(nullif(application_name, ''), usename) "
					+ "|| ', in a transaction since ' || xact_start from pg_stat_activity "
					+ "where pid = any(pg_blocking_pids(?))")) {
			statement.setInt(1, waiting.unwrap(PGConnection.class).getBackendPID());
			List<String> found = new ArrayList<>();
			try (ResultSet rows = statement.executeQuery()) {
				while (rows.next()) {
					found.add(rows.getString(1));
				}
			}
			return String.join("; ", found);
		}
	}

	private boolean isRaised(String key, long token) {
		synchronized (this.raised) {
			return Long.valueOf(token).equals(this.raised.get(key));
		}
	}

	private void noteRaised(String key, long token) {
		synchronized (this.raised) {
			this.raised.put(key, token);
		}
	}

	/** Returns {@code false} if it was not necessary or possible, or is not known. */
	private boolean raise(Entry entry, String key, long token) throws SQLException {
		return switch (entry.dialect) {
			case POSTGRESQL -> change(entry,
					"insert into lock_fence as f (token, name) values (?, ?) on conflict (name) "
							+ "do update set token = excluded.token, raised_at = current_timestamp "
							+ "where f.token < excluded.token" + ((entry.state == State.NEW) ? "; " + MARK : ""),
					token, key) > 0;
			// Two statements would lock the gap for new names, and block each other there
			case MYSQL,
					MARIADB ->
				change(entry,
						"insert into lock_fence (token, name) values (?, ?) on duplicate key update "
								+ "raised_at = if(token < values(token), current_timestamp, raised_at), "
								+ "token = greatest(token, values(token))",
						token, key) > 1 && mark(entry);
			case H2 -> (change(entry, "update lock_fence set raised_at = current_timestamp, token = ? where name = ? "
					+ "and token < " + token, token, key) > 0 || insert(entry, key, token)) && mark(entry);
		};
	}

	private static boolean mark(Entry entry) throws SQLException {
		if (entry.state == State.NEW) {
			try (Statement statement = entry.connection.createStatement()) {
				statement.execute(MARK);
			}
		}
		return true;
	}

	private boolean insert(Entry entry, String key, long token) throws SQLException {
		try {
			return change(entry, "insert into lock_fence (token, name) values (?, ?)", token, key) > 0;
		}
		catch (SQLException ex) {
			if (String.valueOf(ex.getSQLState()).startsWith(SqlLeaseTables.CONSTRAINT)) {
				return false;
			}
			throw ex;
		}
	}

	private @Nullable Long token(Entry entry, String sql, String key) throws SQLException {
		try (PreparedStatement statement = entry.connection.prepareStatement(named(sql))) {
			statement.setQueryTimeout(entry.seconds);
			statement.setString(1, key);
			try (ResultSet row = statement.executeQuery()) {
				return row.next() ? row.getLong(1) : null;
			}
		}
	}

	private int change(Entry entry, String sql, Object first, Object second) throws SQLException {
		try (PreparedStatement statement = entry.connection.prepareStatement(named(sql))) {
			statement.setQueryTimeout(entry.seconds);
			statement.setObject(1, first);
			statement.setObject(2, second);
			statement.execute();
			return statement.getUpdateCount();
		}
	}

	private String named(String sql) {
		return Schema.withPrefix(this.prefix, sql);
	}

	/** What has happened in a transaction. */
	public enum State {

		/** Nothing yet. */
		NEW,

		/**
		 * Nothing yet, and its holder has several at a time, which do not wait for each
		 * other. To that end, the first one commits the new token at once. On H2, the
		 * next holder waits for none of them.
		 */
		ONE_OF_SEVERAL,

		/** It was begun before the lock was taken. */
		RUNNING

	}

	/** What became of a transaction that wanted to enter. */
	public enum Outcome {

		/** It may go on. */
		ENTERED,

		/** A transaction of a later holder has begun. */
		REFUSED,

		/**
		 * It was committed to publish its token, which has ended the protection of all
		 * its locks: enter with each of them again.
		 */
		COMMITTED

	}

	/** A transaction that enters. Each statement may take the seconds; 0 is any time. */
	private record Entry(Connection connection, Dialect dialect, State state, int seconds) {
	}

}
