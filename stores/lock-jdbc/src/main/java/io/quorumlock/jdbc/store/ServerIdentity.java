package io.quorumlock.jdbc.store;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.OptionalLong;
import java.util.UUID;

import io.quorumlock.node.Incarnation;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which server is behind a connection. An address does not tell, because a
 * proxy can move it to another server, or send queries and changes to different ones.
 * <p>
 * The <em>place</em> of a server is what two servers cannot have at the same time, and
 * what a restart keeps: for example the host, the port and the data directory. It is
 * stored with the incarnation markers. A server that runs in the stored place proves that
 * the former one had ended before it started.
 */
final class ServerIdentity {

	/** Stands for a place that is not known. Version 0.3 stores this value. */
	static final long NO_PLACE = 0;

	/**
	 * The {@code from} clause for a query that asks about the server and returns one row.
	 * The clause names a table, because a proxy may send queries without a table to a
	 * replica.
	 */
	static final String ON_THE_PRIMARY = " from (select 1 as present) p left join lock_node n on n.id = 1";

	private final SqlRunner runner;

	ServerIdentity(SqlRunner runner) {
		this.runner = runner;
	}

	/**
	 * Requires that changes reach the server that has answered a query. The question is
	 * asked by an insert, so that a proxy sends it where it sends all changes. The insert
	 * has a row only if the servers differ, and is rolled back.
	 * @param reader what {@link Dialect#process()} gave in that query
	 */
	void requireWriter(String reader) throws SQLException {
		int rows;
		this.runner.connection.setAutoCommit(false);
		try {
			rows = this.runner
				.prepare("insert into lock_usage (id, longest_lease) select 2, 0 from (select 1 as present) p where "
						+ this.runner.dialect.process() + " <> ?", reader)
				.executeUpdate();
		}
		finally {
			this.runner.connection.rollback();
			this.runner.connection.setAutoCommit(true);
		}
		if (rows > 0) {
			throw new ReadWriteSplittingException();
		}
	}

	/**
	 * Returns the place of the server, or {@link #NO_PLACE} if the server does not tell.
	 * It must not be called within a transaction, which a refusal would end.
	 */
	long place() throws SQLException {
		try {
			return digest(this.runner.prepare("select " + this.runner.dialect.place() + ON_THE_PRIMARY).firstString());
		}
		catch (SQLException ex) {
			if (isRefusal(ex)) {
				return NO_PLACE;
			}
			throw ex;
		}
	}

	/**
	 * Returns the number that is stored for a result of {@link Dialect#place()}, or
	 * {@link #NO_PLACE} for {@code null}.
	 */
	static long digest(@Nullable String place) {
		return (place != null)
				? UUID.nameUUIDFromBytes(place.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits() | 1
				: NO_PLACE;
	}

	/** Returns a time by which the server had started, in microseconds. */
	long startedAt() throws SQLException {
		return this.runner.prepare("select " + this.runner.dialect.startedBy() + ON_THE_PRIMARY)
			.row((row) -> row.getLong(1));
	}

	/**
	 * Returns a time by which the server had started, in microseconds, if the incarnation
	 * has begun in the place of this server. Otherwise, the result is empty. One
	 * statement reads both the time and the place, so that a proxy cannot fetch them from
	 * different servers.
	 */
	OptionalLong startedInPlaceOf(Incarnation incarnation) throws SQLException {
		try (ResultSet row = this.runner
			.prepare(
					"select " + this.runner.dialect.startedBy() + ", " + this.runner.dialect.place()
							+ ", connection_number from lock_session where id = '' and incarnation = ?",
					incarnation.startedAt())
			.executeQuery()) {
			long place = row.next() ? digest(row.getString(2)) : NO_PLACE;
			return (place != NO_PLACE && place == row.getLong(3)) ? OptionalLong.of(row.getLong(1))
					: OptionalLong.empty();
		}
		catch (SQLException ex) {
			if (isRefusal(ex)) {
				return OptionalLong.empty();
			}
			throw ex;
		}
	}

	/**
	 * Returns whether the server has refused to answer, for example because the user may
	 * not call a function, or a managed service has removed it. Asking again would not
	 * help, unlike after a timeout, a deadlock or a lost connection.
	 */
	static boolean isRefusal(SQLException failure) {
		return !SqlRunner.isTransient(failure) && !String.valueOf(failure.getSQLState()).startsWith("57");
	}

}
