package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.Instances;
import io.quorumlock.jdbc.store.UnsupportedDatabaseException;
import io.quorumlock.node.set.Member;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Provides the connections for locks, logged in like those of the application.
 * <p>
 * A connection for locks should not come from the pool: an exhausted pool would delay
 * renewals, and a pool treats a connection that is kept as a leak. But it must reach the
 * same tables as the application, with the same credentials and encryption. Copying the
 * pool's settings is not reliable, so the {@link Origin} of the {@code DataSource}
 * decides:
 * <ul>
 * <li>Without a pool, the {@code DataSource} simply opens a connection.
 * <li>If the pool and all its wrappers are known, the pool's own code opens a connection
 * outside of the pool.
 * <li>In all other cases, the connection is borrowed from the {@code DataSource}. A known
 * pool sets it aside as a {@link Loan}. Any other pool gets it back with its
 * {@link SessionSettings} restored.
 * </ul>
 * <p>
 * A connection from outside of the pool is used only if its {@link Login} is
 * <em>confirmed</em>. The first login is compared with a connection from the pool. Later
 * logins are compared with the confirmed login, so that an exhausted or closed pool does
 * not delay them. If a login is <em>rejected</em>, connections are borrowed for as long
 * as the pool's code produces that login. The comparison with the pool covers only the
 * server, the encryption and, on PostgreSQL, the database, because the application may
 * have changed everything else on a pooled connection.
 * <p>
 * There is one exception. If the tables exist and the pool is exhausted at the first
 * comparison, the connection is used unconfirmed, and the next connection is compared
 * instead. On every path, {@link TableSchema} then switches the connection to the schema
 * of the tables.
 * <p>
 * The threads that open the node's two connections may call this class at the same time.
 * Each mutable field is therefore an immutable value that is replaced as a whole.
 */
public final class LockConnections extends AbstractDataSource {

	private static final Logger log = LoggerFactory.getLogger(LockConnections.class);

	/**
	 * How long to wait for a connection from the pool if the caller can do without it, or
	 * if the pool's own code has just failed to connect.
	 */
	static final Duration BRIEFLY = Duration.ofSeconds(2);

	private static final int MAX_REPLACED = 100;

	private final DataSource dataSource;

	private final Borrower borrower;

	private final String prefix;

	private final @Nullable String url;

	private final TableSchema schema;

	private final Duration timeout;

	/** Whether the connections stay open for a long time. */
	private final boolean areKept;

	private volatile Source source;

	/** The login that has matched a connection from the pool. */
	private volatile @Nullable Login confirmed;

	/** The last login that did not match, so that it is not compared again. */
	private volatile @Nullable Rejected rejected;

	/** Why connections are borrowed, if they are. */
	private volatile @Nullable String reason;

	private volatile boolean isPoolKnown = true;

	/** The remarks that were last logged, or {@code null} before the first report. */
	private final AtomicReference<@Nullable String> reported = new AtomicReference<>();

	private LockConnections(DataSource dataSource, String prefix, Member self, Duration timeout, boolean areKept) {
		Origin origin = Origin.of(dataSource);
		FormerCopy former = FormerCopy.of(dataSource);
		FormerCopy named = (former != null) ? former : FormerCopy.of(origin.dataSource());
		this.dataSource = dataSource;
		this.borrower = new Borrower(dataSource::getConnection);
		this.prefix = prefix;
		this.url = (named != null) ? named.url() : null;
		this.schema = new TableSchema(former, prefix, self,
				new UsedConnections(dataSource, this.borrower, timeout, areKept));
		this.timeout = timeout;
		this.areKept = areKept;
		this.source = new Source(origin, origin.opener());
	}

	/**
	 * Returns a source of connections for a node, which keeps them open and changes their
	 * session settings.
	 * @param prefix the prefix of the tables
	 * @param timeout how long to wait for the {@code DataSource}
	 */
	public static LockConnections toKeep(DataSource dataSource, String prefix, Member self, Duration timeout) {
		return new LockConnections(dataSource, prefix, self, timeout, true);
	}

	/**
	 * Returns a source of connections that are closed after a few statements.
	 * @param prefix the prefix of the tables
	 * @param timeout how long to wait for the {@code DataSource}
	 */
	public static LockConnections toLook(DataSource dataSource, String prefix, Member self, Duration timeout) {
		return new LockConnections(dataSource, prefix, self, timeout, false);
	}

	/** The URL of the database, if it is known. It may contain secrets. */
	public @Nullable String url() {
		return this.url;
	}

	/**
	 * Returns what is unusual about the connections, to be appended to the log line at
	 * startup. Each sentence begins with a full stop. After this call, changes are
	 * logged.
	 */
	public String report() {
		String remarks = remarks();
		this.reported.set(remarks);
		return remarks;
	}

	private String remarks() {
		String remarks = "";
		String why = this.reason;
		if (why != null) {
			remarks += ". Connections come from the DataSource itself, because " + why + (this.isPoolKnown ? ""
					: ". If it is a pool, allow two more connections, and no limit on how long one may be kept");
		}
		String choice = this.schema.remark();
		if (!choice.isEmpty()) {
			remarks += ". " + choice + "; 'lock.jdbc.table-prefix' can name a schema";
		}
		return remarks;
	}

	@Override
	public Connection getConnection() throws SQLException {
		Opened opened = open();
		Connection connection = opened.connection;
		try {
			// Fail early on an unsupported database, whose driver may lack the next
			// methods
			Dialect.of(connection);
			connection.setAutoCommit(true);
			if (this.areKept) {
				connection.setNetworkTimeout(Runnable::run, (int) this.timeout.toMillis());
			}
			else {
				this.schema.forget();
			}
			this.schema.enter(connection, opened.isBorrowed);
		}
		catch (SQLException | RuntimeException ex) {
			JdbcUtils.closeConnection(connection);
			throw ex;
		}
		String remarks = remarks();
		String before = this.reported.getAndUpdate((text) -> (text != null) ? remarks : null);
		if (before != null && !before.equals(remarks)) {
			log.info("Locks: connected to the database{}", remarks.isEmpty() ? " outside of the pool" : remarks);
		}
		return connection;
	}

	private Opened open() throws SQLException {
		Source current = currentSource();
		if (current.origin.kind() == Origin.Kind.UNKNOWN) {
			this.reason = current.origin.name() + " is not a known pool or wrapper";
			return keep(this.borrower.borrow(this.timeout));
		}
		if (current.origin.kind() != Origin.Kind.POOL) {
			this.reason = null;
			return new Opened(current.opener.open(), false);
		}
		Connection own = null;
		Login login;
		try {
			own = current.opener.open();
			Dialect.of(own);
			own.setNetworkTimeout(Runnable::run, (int) this.timeout.toMillis());
			login = Login.of(own);
		}
		catch (SQLException | RuntimeException ex) {
			JdbcUtils.closeConnection(own);
			return insteadOfFailed(current.origin, ex);
		}
		Opened chosen = null;
		try {
			chosen = check(own, login);
			return chosen;
		}
		finally {
			if (chosen == null || chosen.isBorrowed) {
				JdbcUtils.closeConnection(own);
			}
		}
	}

	/**
	 * Returns the source for the current pool. An application may replace the pool behind
	 * a wrapper to change its credentials.
	 */
	@SuppressWarnings("ReferenceEquality")
	private Source currentSource() {
		Origin origin = Origin.of(this.dataSource);
		Source current = this.source;
		if (origin.dataSource() != current.origin.dataSource()) {
			current = new Source(origin, origin.opener());
			this.source = current;
		}
		return current;
	}

	private Opened insteadOfFailed(Origin pool, Exception failure) throws SQLException {
		if (!(failure instanceof SQLException refusal)) {
			Connection borrowed = this.borrower.borrow(this.timeout);
			this.reason = pool.name() + " cannot open a connection outside of the pool in this configuration";
			return keep(borrowed);
		}
		String state = String.valueOf(refusal.getSQLState());
		// With 08004, the server was reached and has rejected the connection
		if (refusal instanceof UnsupportedDatabaseException || (state.startsWith("08") && !state.equals("08004"))) {
			throw refusal;
		}
		Connection borrowed;
		try {
			borrowed = this.borrower.borrow(BRIEFLY);
		}
		catch (SQLException ex) {
			throw refusal;
		}
		this.reason = "a connection outside of the pool failed with SQL state " + state;
		return keep(borrowed);
	}

	/**
	 * Returns the given connection if it is logged in like the pool's connections.
	 * Otherwise returns a borrowed connection. If the tables exist and the pool is
	 * exhausted at the first comparison, the given connection is returned unchecked.
	 */
	private Opened check(Connection own, Login login) throws SQLException {
		Login earlier = this.confirmed;
		if (earlier != null && login.continues(earlier)) {
			this.reason = null;
			return new Opened(own, false);
		}
		Rejected known = this.rejected;
		if (known != null && known.login.equals(login)) {
			this.reason = known.reason;
			return keep(this.borrower.borrow(this.timeout));
		}
		own.setAutoCommit(true);
		boolean hasTables = new Instances(own, Dialect.of(own), this.prefix).hasTable("name");
		for (int replaced = 0;; replaced++) {
			boolean mayGoOn = hasTables && replaced == 0 && earlier == null && known == null;
			Connection borrowed;
			try {
				borrowed = this.borrower.borrow(mayGoOn ? BRIEFLY : this.timeout);
			}
			catch (SQLTimeoutException | SQLTransientConnectionException ex) {
				if (!mayGoOn) {
					throw ex;
				}
				// Transactions that wait for a lock may have taken the whole pool. The
				// comparison is left to the next connection.
				this.reason = null;
				return new Opened(own, false);
			}
			String difference = differenceFrom(borrowed, login);
			if (difference == null) {
				borrowed.close();
				this.confirmed = login;
				this.reason = null;
				return new Opened(own, false);
			}
			// The pooled connection may date from before a failover, so replace it and
			// compare again
			Loan.Kept kept = Loan.keep(borrowed);
			if (kept == null || replaced > Math.min(kept.poolSize(), MAX_REPLACED)) {
				String why = "a connection outside of the pool " + difference;
				this.rejected = new Rejected(login, why);
				this.reason = why;
				return use(borrowed, kept);
			}
			JdbcUtils.closeConnection(kept.connection());
		}
	}

	private static @Nullable String differenceFrom(Connection borrowed, Login login) throws SQLException {
		try {
			// The application may have changed the schema and the role, and on MySQL the
			// database, so these say nothing about the settings of the pool
			Login used = Login.of(borrowed);
			String database = (Dialect.of(borrowed) == Dialect.POSTGRESQL) ? used.database() : login.database();
			return login
				.differenceFrom(new Login(used.server(), database, login.schema(), login.user(), used.encryption()));
		}
		catch (SQLException | RuntimeException ex) {
			JdbcUtils.closeConnection(borrowed);
			throw ex;
		}
	}

	private Opened keep(Connection borrowed) throws SQLException {
		if (this.areKept) {
			try {
				// Wrappers may set up the session only when the first statement is run
				Dialect.of(borrowed);
				Sql.run(borrowed, "select 1");
				if (!borrowed.getAutoCommit()) {
					borrowed.commit();
				}
			}
			catch (SQLException | RuntimeException ex) {
				JdbcUtils.closeConnection(borrowed);
				throw ex;
			}
		}
		return use(borrowed, this.areKept ? Loan.keep(borrowed) : null);
	}

	private Opened use(Connection borrowed, Loan.@Nullable Kept kept) throws SQLException {
		this.isPoolKnown = kept != null;
		if (kept != null) {
			if (kept.hasWaiters()) {
				this.borrower.prompt();
			}
			return new Opened(kept.connection(), true);
		}
		try {
			return new Opened(SessionSettings.restoredOnClose(borrowed, this.areKept), true);
		}
		catch (SQLException | RuntimeException ex) {
			JdbcUtils.closeConnection(borrowed);
			throw ex;
		}
	}

	@Override
	public Connection getConnection(String username, String password) {
		throw new UnsupportedOperationException();
	}

	private record Opened(Connection connection, boolean isBorrowed) {
	}

	private record Source(Origin origin, Opener opener) {
	}

	private record Rejected(Login login, String reason) {
	}

}
