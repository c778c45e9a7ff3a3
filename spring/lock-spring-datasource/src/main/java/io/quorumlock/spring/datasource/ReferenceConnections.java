package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

/**
 * Opens further connections with which a borrowed connection can be compared. The
 * application may have left the borrowed connection in the schema or the role of a
 * tenant.
 */
final class ReferenceConnections {

	private final DataSource dataSource;

	private final ConnectionBorrower borrower;

	private final ConnectionBorrower ofPool;

	private final Duration timeout;

	private final boolean areKept;

	ReferenceConnections(DataSource dataSource, ConnectionBorrower borrower, Duration timeout, boolean areKept) {
		this.dataSource = dataSource;
		this.borrower = borrower;
		this.ofPool = new ConnectionBorrower(
				() -> DataSourceOrigin.poolBehind(dataSource).orElseThrow().opener().open());
		this.timeout = timeout;
		this.areKept = areKept;
	}

	/**
	 * Returns whether the connections are kept to take locks. Otherwise, they only serve
	 * to look for other instances.
	 */
	boolean areKept() {
		return this.areKept;
	}

	/**
	 * Returns the place of a new connection of the pool, or {@code null} if the pool is
	 * unknown or cannot open such a connection. A temporary failure is thrown instead,
	 * because it must not make this instance choose another schema than the other
	 * instances do.
	 */
	@Nullable TablePlace configured(String prefix) throws SQLException {
		try (Connection fresh = this.ofPool.borrow(this.timeout)) {
			return TablePlace.of(fresh, prefix);
		}
		catch (SQLException ex) {
			if (ConnectFailure.of(ex) != ConnectFailure.LASTING) {
				throw ex;
			}
			return null;
		}
	}

	/**
	 * Returns the same as {@link #configured(String)}, from a connection that the pool's
	 * code has just opened. The server may have no room for a further connection.
	 */
	@Nullable TablePlace configured(String prefix, Connection fresh) throws SQLException {
		return DataSourceOrigin.poolBehind(this.dataSource).isPresent() ? TablePlace.of(fresh, prefix) : null;
	}

	/** Returns the place of a second connection, or {@code null} if none is free. */
	@Nullable TablePlace another(String prefix) throws SQLException {
		Connection other;
		try {
			other = this.borrower.borrow(ConnectionBorrower.BRIEFLY);
		}
		catch (SQLException ex) {
			return null;
		}
		try (other) {
			return TablePlace.of(other, prefix);
		}
	}

}
