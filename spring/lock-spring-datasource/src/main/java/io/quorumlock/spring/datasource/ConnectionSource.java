package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.InstanceRows;
import io.quorumlock.jdbc.store.UnsupportedDatabaseException;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.support.JdbcUtils;

/**
 * Decides where the next connection for locks comes from. It borrows from the
 * application's pool only as a last resort, and decides anew for each connection. The
 * {@link DataSourceOrigin} of the {@code DataSource} selects one of three paths:
 * <ul>
 * <li>Without a pool, the {@code DataSource} simply opens a connection.
 * <li>If the pool and all its wrappers are known, {@link #besideKnownPool} lets the
 * pool's own code open a connection outside of the pool.
 * <li>Otherwise, {@link #behindUnknownWrapper} does the same if it finds the pool, and if
 * the wrapper makes no difference to the {@link LoginDetails}.
 * </ul>
 * <p>
 * The threads that open the node's two connections may call this class at the same time.
 * Each mutable field is therefore a value that is replaced as a whole.
 */
final class ConnectionSource {

	/**
	 * How many attempts may fail in a row before a connection is borrowed, if it is not
	 * clear whether the failure will pass.
	 */
	private static final int MAX_FAILED_ATTEMPTS = 3;

	private static final String OUTSIDE = "a connection outside of the pool ";

	private static final String UNKNOWN = " is not a known pool or wrapper";

	private final DataSource dataSource;

	private final ConnectionBorrower borrower;

	/** Opens connections outside of the pool that is behind an unknown wrapper. */
	private final ConnectionBorrower behindWrapper;

	private final String prefix;

	private final Duration timeout;

	/** Whether the connections stay open for a long time. */
	private final boolean areKept;

	private final AtomicInteger failedAttempts = new AtomicInteger();

	private volatile Source source;

	/**
	 * The login of the latest connection outside of the pool, whether or not it was used.
	 */
	private volatile @Nullable LoginDetails latest;

	/** The login that has matched a connection from a known pool. */
	private volatile @Nullable LoginDetails confirmed;

	/** Whether a connection from a known pool has ever differed. */
	private volatile boolean hasDiffered;

	/** Whether the target of a known wrapper has ever been replaced. */
	private volatile boolean wasReplaced;

	ConnectionSource(DataSource dataSource, ConnectionBorrower borrower, String prefix, Duration timeout,
			boolean areKept) {
		DataSourceOrigin origin = DataSourceOrigin.of(dataSource);
		this.dataSource = dataSource;
		this.borrower = borrower;
		this.behindWrapper = new ConnectionBorrower(
				() -> DataSourceOrigin.anyPoolBehind(dataSource).orElseThrow().opener().open());
		this.prefix = prefix;
		this.timeout = timeout;
		this.areKept = areKept;
		this.source = new Source(origin, origin.opener());
	}

	Opened open() throws SQLException {
		Source current = currentSource();
		return switch (current.origin.kind()) {
			case UNPOOLED, SINGLE -> Opened.outside(current.opener.open());
			case POOL -> besideKnownPool(current);
			case UNKNOWN -> behindUnknownWrapper(current.origin);
		};
	}

	/**
	 * Returns the source for the current pool. An application may replace the pool behind
	 * a wrapper to change its credentials.
	 */
	@SuppressWarnings("ReferenceEquality")
	private Source currentSource() {
		DataSourceOrigin origin = DataSourceOrigin.of(this.dataSource);
		Source current = this.source;
		if (origin.dataSource() != current.origin.dataSource()) {
			current = new Source(origin, origin.opener());
			this.source = current;
			this.wasReplaced = true;
		}
		return current;
	}

	/** Returns whether the {@code DataSource} may lead elsewhere than it did at first. */
	boolean mayHaveSwitched() {
		return currentSource().origin.kind() == DataSourceOrigin.Kind.UNKNOWN || this.wasReplaced;
	}

	private Opened besideKnownPool(Source pool) throws SQLException {
		Outside own;
		try {
			own = inspect(pool.opener.open());
		}
		catch (SQLException | RuntimeException ex) {
			if (ex instanceof UnsupportedDatabaseException || ConnectFailure.of(ex) == ConnectFailure.UNREACHABLE
					|| mayPass(ex)) {
				throw ex;
			}
			return keep(borrowAfter(ex), reasonOf(pool.origin, ex));
		}
		String difference;
		try {
			difference = differenceFromKnownPool(own);
		}
		catch (SQLException | RuntimeException ex) {
			JdbcUtils.closeConnection(own.connection);
			throw ex;
		}
		if (difference == null) {
			return Opened.outside(own.connection);
		}
		JdbcUtils.closeConnection(own.connection);
		this.hasDiffered = true;
		return keep(this.borrower.borrow(this.timeout), OUTSIDE + difference);
	}

	private Connection borrowAfter(Exception failure) throws SQLException {
		if (!(failure instanceof SQLException refusal)) {
			return this.borrower.borrow(this.timeout);
		}
		try {
			return this.borrower.borrow(ConnectionBorrower.BRIEFLY);
		}
		catch (SQLException ex) {
			throw refusal;
		}
	}

	/**
	 * Returns why a connection cannot be used, or {@code null} if it can. The first login
	 * is compared with a connection from the pool. Later logins are compared with the
	 * confirmed login, so that an exhausted or closed pool does not delay them.
	 */
	private @Nullable String differenceFromKnownPool(Outside own) throws SQLException {
		LoginDetails earlier = this.confirmed;
		if (earlier != null && own.login.continues(earlier)) {
			return null;
		}
		Dialect dialect = Dialect.of(own.connection);
		boolean mayGoOn = earlier == null && !this.hasDiffered
				&& new InstanceRows(own.connection, dialect, this.prefix).hasTable("name");
		LoginDetails pooled;
		try (Connection borrowed = this.borrower.borrow(mayGoOn ? ConnectionBorrower.BRIEFLY : this.timeout)) {
			pooled = LoginDetails.of(borrowed);
		}
		catch (SQLTimeoutException | SQLTransientConnectionException ex) {
			if (!mayGoOn) {
				throw ex;
			}
			// Transactions that wait for a lock may have taken the whole pool. The
			// comparison is left to the next connection.
			return null;
		}
		if (!pooled.server().equals(own.login.server())) {
			// The same code has opened both, so the pooled connection dates from before a
			// failover. The new server is the one that every other instance will reach.
			// The comparison is left to the next connection here too.
			return null;
		}
		String difference = own.login.differenceFromPooled(pooled, dialect);
		if (difference == null) {
			this.confirmed = own.login;
		}
		return difference;
	}

	/**
	 * An unknown wrapper may choose another server, user or role at any time. Each
	 * connection is therefore compared with a borrowed connection, which wins if they
	 * differ.
	 * <p>
	 * Such a wrapper may also switch to another pool without showing it to the
	 * {@link PoolReplacementDetector}. The connection therefore ends whenever the pool
	 * would have aborted the borrowed connection.
	 */
	private Opened behindUnknownWrapper(DataSourceOrigin wrapper) throws SQLException {
		Connection borrowed = this.borrower.borrow(this.timeout);
		// A connection that is returned after a few statements does not burden the pool
		DataSourceOrigin pool = this.areKept ? DataSourceOrigin.anyPoolBehind(this.dataSource).orElse(null) : null;
		if (pool == null) {
			return keep(borrowed, wrapper.name() + UNKNOWN);
		}
		Dialect dialect = SessionSql.closingOnFailure(borrowed, () -> beginSession(borrowed));
		if (dialect == Dialect.POSTGRESQL && SessionSql.closingOnFailure(borrowed, () -> hasRowSecurity(borrowed))) {
			return keep(borrowed, "the tables for locks have row-level security");
		}
		BooleanSupplier isAborted = PinnedConnection.abortedByPool(borrowed);
		if (isAborted == null) {
			return keep(borrowed, wrapper.name() + UNKNOWN);
		}
		LoginDetails wrapped = null;
		Outside own;
		try {
			wrapped = loginOf(borrowed);
			// Leaves time to use the borrowed connection if the pool's server is silent
			own = inspect(this.behindWrapper.borrow(this.timeout.dividedBy(2)));
		}
		catch (SQLException | RuntimeException ex) {
			if (!leadsElsewhere(wrapped) && mayPass(ex)) {
				JdbcUtils.closeConnection(borrowed);
				throw ex;
			}
			return keep(borrowed, (wrapped != null) ? reasonOf(wrapper, ex) : "its login cannot be compared");
		}
		String difference = own.login.differenceFromWrapped(wrapped, dialect);
		if (difference == null) {
			PoolReplacementDetector detector = new PoolReplacementDetector(this.dataSource, pool, own.login,
					this.timeout.dividedBy(2));
			BooleanSupplier hasEnded = () -> isAborted.getAsBoolean() || detector.hasLeft();
			return new Opened(ReleasingConnection.until(hasEnded, own.connection), borrowed, "");
		}
		JdbcUtils.closeConnection(own.connection);
		return keep(borrowed, OUTSIDE + difference);
	}

	/**
	 * Returns whether a policy may hide rows of the tables, in any schema. Such a policy
	 * can depend on a variable that only the wrapper sets, and PostgreSQL does not list
	 * these variables.
	 */
	private boolean hasRowSecurity(Connection borrowed) throws SQLException {
		return !SessionSql
			.column(borrowed, "select relname from pg_class where relrowsecurity and strpos(relname, lower(?)) = 1",
					this.prefix.substring(this.prefix.indexOf('.') + 1))
			.isEmpty();
	}

	/** Leaves the connection usable if its role may not ask how it is logged in. */
	private static LoginDetails loginOf(Connection borrowed) throws SQLException {
		try {
			return LoginDetails.of(borrowed);
		}
		catch (SQLException ex) {
			if (!borrowed.isClosed() && !borrowed.getAutoCommit()) {
				borrowed.rollback();
			}
			throw ex;
		}
	}

	/**
	 * Returns whether a wrapper has a working connection to another server than the one
	 * that the pool last reached. There is then no point in waiting for the pool's
	 * server.
	 */
	private boolean leadsElsewhere(@Nullable LoginDetails wrapped) {
		LoginDetails ofPool = this.latest;
		return wrapped != null && ofPool != null && wrapped.isElsewhereThan(ofPool);
	}

	/** Counts a failed attempt, and returns whether to try again instead of borrowing. */
	private boolean mayPass(Exception failure) {
		return switch (ConnectFailure.of(failure)) {
			case RESTARTING -> true;
			// A server is often full for a moment when all its clients reconnect
			case FULL, UNREACHABLE ->
				this.latest != null && this.failedAttempts.incrementAndGet() <= MAX_FAILED_ATTEMPTS;
			case LASTING -> false;
		};
	}

	private static String reasonOf(DataSourceOrigin origin, Exception failure) {
		return (failure instanceof SQLException refusal && refusal.getSQLState() != null)
				? OUTSIDE + "failed with SQL state " + refusal.getSQLState()
				: origin.name() + " cannot open a connection outside of the pool in this configuration";
	}

	private Outside inspect(Connection own) throws SQLException {
		LoginDetails login = SessionSql.closingOnFailure(own, () -> {
			Dialect.of(own);
			own.setNetworkTimeout(Runnable::run, (int) this.timeout.toMillis());
			own.setAutoCommit(true);
			return LoginDetails.of(own);
		});
		this.latest = login;
		this.failedAttempts.set(0);
		return new Outside(own, login);
	}

	/**
	 * Uses a borrowed connection for locks. A known pool sets it aside as a
	 * {@link PinnedConnection}. Any other pool gets it back with its
	 * {@link SessionSettings} restored.
	 */
	private Opened keep(Connection borrowed, String reason) throws SQLException {
		return SessionSql.closingOnFailure(borrowed, () -> {
			if (this.areKept) {
				beginSession(borrowed);
				Connection pinned = PinnedConnection.keep(borrowed, this.borrower::prompt);
				if (pinned != null) {
					return Opened.borrowed(pinned, reason);
				}
			}
			return Opened.borrowed(SessionSettings.restoredOnClose(borrowed, this.areKept),
					reason + ". If it is a pool, allow two more connections, and no limit on how long one may be kept");
		});
	}

	/** Runs a first statement, because some wrappers set up the session only then. */
	private static Dialect beginSession(Connection borrowed) throws SQLException {
		try {
			Dialect dialect = Dialect.of(borrowed);
			SessionSql.run(borrowed, "select 1");
			SessionSql.endTransaction(borrowed);
			return dialect;
		}
		catch (SQLException ex) {
			if (ConnectFailure.of(ex) != ConnectFailure.LASTING) {
				// A pool that tests nothing would offer this broken connection forever
				PinnedConnection.discard(borrowed);
			}
			throw ex;
		}
	}

	/**
	 * A connection for locks.
	 *
	 * @param connection the connection
	 * @param reference a connection from the {@code DataSource}, if its schema has to be
	 * considered. It is either the connection for locks, or was borrowed for comparison
	 * @param remark says for the log why the connection is borrowed, and is otherwise
	 * empty
	 */
	record Opened(Connection connection, @Nullable Connection reference, String remark) {

		static Opened outside(Connection connection) {
			return new Opened(connection, null, "");
		}

		static Opened borrowed(Connection connection, String reason) {
			return new Opened(connection, connection,
					". Connections come from the DataSource itself, because " + reason);
		}

		/** Returns whether the connection belongs to the application. */
		@SuppressWarnings("ReferenceEquality")
		boolean isBorrowed() {
			return this.reference == this.connection;
		}

		/** Returns the connection that was borrowed for comparison to its pool. */
		void endComparison() {
			if (!isBorrowed()) {
				JdbcUtils.closeConnection(this.reference);
			}
		}

	}

	private record Outside(Connection connection, LoginDetails login) {
	}

	private record Source(DataSourceOrigin origin, PhysicalConnectionOpener opener) {
	}

}
