package io.quorumlock.jdbc.fence;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.List;
import java.util.function.IntSupplier;

import io.quorumlock.jdbc.fence.PortableVendor.WaitLimit;
import io.quorumlock.jdbc.store.PlainSql;
import io.quorumlock.jdbc.store.RowMapper;
import io.quorumlock.sql.ConnectionUrls;
import org.jspecify.annotations.Nullable;

/**
 * The table of the {@link PortableFence} on one connection. It runs statements that call
 * the table {@code lock_fence}, and limits the time of each.
 * <p>
 * The key of a row is 128 bits of a hash of the lock's name, as two numbers. No condition
 * compares a string, so collations, padding, Unicode parameters and the limits for the
 * length of a key do not matter. The column {@code name} is only for people to read.
 */
final class PortableTable {

	/** The condition for one row, whose parameters are the two parts of its key. */
	static final String ROW = " where id_high = ? and id_low = ?";

	/** How many rows a query returns at most. */
	static final int MAX_ROWS = 1000;

	private static final int NAME_LENGTH = 200;

	private final Connection connection;

	private final PortableVendor vendor;

	private final String name;

	private final IntSupplier seconds;

	/**
	 * Prepares the use of the table.
	 * @param seconds supplies how long the next statement may take
	 */
	PortableTable(Connection connection, String prefix, IntSupplier seconds) throws SQLException {
		this.connection = connection;
		this.vendor = PortableVendor.of(connection);
		this.name = prefix + "fence";
		this.seconds = seconds;
	}

	String name() {
		return this.name;
	}

	/** Fails unless the table exists and has our columns. */
	void require() throws SQLException {
		query("select id_high, id_low, name, token, raised_at from lock_fence where 1 = 0", List.of(), (row) -> 0);
	}

	/** Returns whether there is a table with any columns. Ends an open transaction. */
	boolean exists() throws SQLException {
		try {
			query("select 1 from lock_fence where 1 = 0", List.of(), (row) -> 0);
			return true;
		}
		catch (UnreachableFenceException ex) {
			return false;
		}
		finally {
			FenceSetupCommits.rollBack(this.connection);
		}
	}

	/** Returns the token of a row, or {@code null} if there is no row. */
	@Nullable Long tokenOf(String lock) throws SQLException {
		Key key = Key.of(lock);
		List<Long> found = query("select token from lock_fence" + ROW, List.of(key.high(), key.low()),
				(row) -> row.getLong(1));
		return found.isEmpty() ? null : found.get(0);
	}

	/**
	 * Writes a token into its row, which locks the row, unless the row is missing or has
	 * a higher token.
	 * @return whether the update count proves that the row was written. SQL Server sends
	 * no counts with {@code NOCOUNT}
	 */
	boolean raise(String lock, long token) throws SQLException {
		Key key = Key.of(lock);
		return change("update lock_fence set token = ?, raised_at = current_timestamp" + ROW + " and token <= ?",
				List.of(token, key.high(), key.low(), token)) == 1;
	}

	void insert(String lock, long token) throws SQLException {
		Key key = Key.of(lock);
		// Every character set has these characters, and stores each in one byte
		String readable = lock.substring(0, Math.min(lock.length(), NAME_LENGTH)).replaceAll("[^ -~]", "?");
		change("insert into lock_fence (id_high, id_low, name, token, raised_at) "
				+ "values (?, ?, ?, ?, current_timestamp)", List.of(key.high(), key.low(), readable, token));
	}

	int change(String sql, List<?> values) throws SQLException {
		try (PreparedStatement statement = prepare(sql)) {
			execute(statement, values);
			return statement.getUpdateCount();
		}
		catch (SQLException ex) {
			throw PortableFailures.translate(ex, this.vendor, this.name);
		}
	}

	<T> List<T> query(String sql, List<?> values, RowMapper<T> mapper) throws SQLException {
		try (PreparedStatement statement = prepare(sql)) {
			statement.setMaxRows(MAX_ROWS);
			execute(statement, values);
			return PlainSql.readAll(statement.getResultSet(), mapper);
		}
		catch (SQLException ex) {
			throw PortableFailures.translate(ex, this.vendor, this.name);
		}
	}

	private PreparedStatement prepare(String sql) throws SQLException {
		return this.connection.prepareStatement(sql.replace("lock_fence", this.name));
	}

	private void execute(PreparedStatement statement, List<?> values) throws SQLException {
		PlainSql.bind(statement, values);
		int limit = this.seconds.getAsInt();
		WaitLimit kind = this.vendor.waitLimit();
		if (kind == WaitLimit.CANCEL || kind == WaitLimit.CANCEL_OR_CLOSE) {
			executeOrCancel(statement, limit);
			return;
		}
		statement.setQueryTimeout((kind == WaitLimit.SERVER) ? 0 : limit);
		statement.execute();
	}

	private void executeOrCancel(PreparedStatement statement, int limit) throws SQLException {
		try {
			if (ClientTimeout.execute(statement, limit, this.vendor.waitLimit() == WaitLimit.CANCEL_OR_CLOSE)) {
				throw new SQLTimeoutException("The statement has ended while it was being cancelled");
			}
		}
		catch (SQLTimeoutException ex) {
			// An HSQLDB server ends the session a moment after a cancel request, when the
			// pool may have given the connection to another caller
			if (this.vendor == PortableVendor.HSQLDB && ConnectionUrls.of(this.connection).contains("://")) {
				this.connection.abort(Runnable::run);
			}
			throw ex;
		}
	}

	/** The primary key of a row. */
	record Key(long high, long low) {

		static Key of(String lock) {
			try {
				ByteBuffer hash = ByteBuffer
					.wrap(MessageDigest.getInstance("SHA-256").digest(lock.getBytes(StandardCharsets.UTF_8)));
				return new Key(hash.getLong(), hash.getLong());
			}
			catch (NoSuchAlgorithmException ex) {
				throw new IllegalStateException(ex);
			}
		}

	}

}
