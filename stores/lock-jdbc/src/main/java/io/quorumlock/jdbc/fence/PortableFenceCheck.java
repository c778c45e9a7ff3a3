package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransactionRollbackException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;

import io.quorumlock.jdbc.fence.Fence.Outcome;
import io.quorumlock.jdbc.fence.Fence.State;
import io.quorumlock.jdbc.store.PlainSql;
import io.quorumlock.sql.ConnectionUrls;
import org.jspecify.annotations.Nullable;

/**
 * The {@link FenceCheck} of the {@link PortableFence}, which has a single table.
 * <p>
 * The only portable way to lock a row is to write it. Each transaction of a plain holder
 * or a writer therefore writes its rows, and the transactions of one holder take turns.
 * Leaders and readers must not take turns, so they commit their token once and then only
 * read it. The next holder does not wait for their open transactions.
 * <p>
 * A new transaction writes its rows twice, and commits in between, so that its tokens
 * outlast a rollback of its work. A savepoint would save that commit, but Derby's client
 * allows only one savepoint, which the application may need.
 */
final class PortableFenceCheck implements FenceCheck {

	private static final int MAX_TRIES = 3;

	private final Connection connection;

	private final PortableTable table;

	private @Nullable FenceTable identity;

	private final IntSupplier seconds;

	/** Whether a new transaction has written tokens that are not committed. */
	private boolean hasRaised;

	PortableFenceCheck(Connection connection, String prefix, IntSupplier seconds) throws SQLException {
		this.connection = connection;
		this.table = new PortableTable(connection, prefix, seconds);
		this.seconds = seconds;
	}

	/**
	 * Returns what tells the table from that of another tenant, who may have the same
	 * URL. Some drivers ask the server for the schema, so this is done only when it is
	 * needed.
	 */
	private FenceTable identity() throws SQLException {
		if (this.identity == null) {
			String url = ConnectionUrls.of(this.connection);
			String schema = this.table.name().contains(".") ? "" : currentSchema();
			this.identity = new FenceTable(this.table.name(), "", url,
					url + " " + this.connection.getCatalog() + " " + schema, FenceTable.Access.DIRECT);
		}
		return this.identity;
	}

	private @Nullable String currentSchema() throws SQLException {
		try {
			return this.connection.getSchema();
		}
		catch (SQLFeatureNotSupportedException | AbstractMethodError ex) {
			return this.connection.getMetaData().getUserName();
		}
	}

	private boolean isAmong(Collection<FenceTable> passed) throws SQLException {
		return !passed.isEmpty() && passed.contains(identity());
	}

	@Override
	public @Nullable FenceBlockerFinder blockerFinder() {
		return null;
	}

	@Override
	public List<FenceTable> tables() throws SQLException {
		return List.of(identity());
	}

	@Override
	public Outcome enter(State state, String name, long token, Collection<FenceTable> passed) throws SQLException {
		return (state == State.ONE_OF_SEVERAL) ? enterShared(new SharedToken(name, token), passed)
				: enterAsWriter(state, Map.of(name, token), passed);
	}

	@Override
	public Outcome enterAsWriter(State state, Map<String, Long> tokens, Collection<FenceTable> passed)
			throws SQLException {
		if (isAmong(passed)) {
			return Outcome.ENTERED;
		}
		for (Map.Entry<String, Long> row : tokens.entrySet()) {
			if (!write(state, row.getKey(), row.getValue())) {
				return Outcome.REFUSED;
			}
		}
		this.hasRaised |= state == State.NEW;
		return Outcome.ENTERED;
	}

	@Override
	public Outcome enterShared(SharedToken token, Collection<FenceTable> passed) throws SQLException {
		if (isAmong(passed)) {
			return Outcome.ENTERED;
		}
		Long found = this.table.tokenOf(token.name());
		if (found != null && found >= token.value()) {
			return (found == token.value()) ? Outcome.ENTERED : Outcome.REFUSED;
		}
		// The query may have locked the row, or have taken a snapshot
		commit();
		token.inTurn(identity(), this.seconds.getAsInt(), () -> {
			Long latest = this.table.tokenOf(token.name());
			if (latest == null || latest < token.value()) {
				write(State.ONE_OF_SEVERAL, token.name(), token.value());
			}
			commit();
		});
		return Outcome.COMMITTED;
	}

	/**
	 * Writes a row, and returns {@code false} if it has a higher token. A failed
	 * statement may have aborted or rolled back the transaction, so only a new
	 * transaction can get over a conflict, by beginning again.
	 */
	private boolean write(State state, String name, long token) throws SQLException {
		try {
			return raiseOrInsert(name, token);
		}
		catch (SQLException ex) {
			boolean isDuplicate = PlainSql.breaksConstraint(ex);
			if (!isDuplicate && !PortableFailures.isConflict(ex)) {
				throw ex;
			}
			if (state == State.RUNNING) {
				throw new SQLTransactionRollbackException("Another transaction has written the row of lock '" + name
						+ "' in the fence table. Repeat the transaction", PortableFailures.CONFLICT, ex);
			}
			this.connection.rollback();
			// Any other constraint would be broken again and again
			if (isDuplicate && this.table.tokenOf(name) == null) {
				throw ex;
			}
			this.connection.rollback();
			throw new FenceConflictException(ex);
		}
	}

	/** Reads before it inserts, because duplicate keys fill the logs of some servers. */
	private boolean raiseOrInsert(String name, long token) throws SQLException {
		for (int i = 0; i < MAX_TRIES; i++) {
			if (this.table.raise(name, token)) {
				return true;
			}
			Long found = this.table.tokenOf(name);
			if (found == null) {
				this.table.insert(name, token);
				return true;
			}
			// Without a count, the token proves the update only if the row existed before
			if (found > token || (found == token && i > 0)) {
				return found == token;
			}
		}
		throw Fence.keptChanging(name);
	}

	@Override
	public boolean commitTokens() throws SQLException {
		if (this.hasRaised) {
			commit();
		}
		return this.hasRaised;
	}

	private void commit() throws SQLException {
		try {
			this.connection.commit();
		}
		catch (SQLException ex) {
			if (!PortableFailures.isConflict(ex)) {
				throw ex;
			}
			this.connection.rollback();
			throw new FenceConflictException(ex);
		}
	}

}
