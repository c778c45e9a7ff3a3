package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.NameColumnCodec;
import io.quorumlock.jdbc.store.PlainSql;
import io.quorumlock.jdbc.store.PostgresAutosave;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.sql.ConnectionUrls;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a transaction of a former holder from committing after a transaction of a later
 * holder has begun.
 * <p>
 * The fence table has one row for each lock, with the highest token with which a
 * transaction has begun. A transaction <em>enters</em> before it does its work, by
 * comparing its own token with that row:
 * <ul>
 * <li>If the row is missing or has a lower token, the transaction <em>raises</em> the row
 * to its own token.
 * <li>If the row has the same token, the transaction only locks the row.
 * <li>If the row has a higher token, the transaction is refused.
 * </ul>
 * <p>
 * Two invariants give the guarantee. The committed token of a row never falls, and a
 * transaction that has entered keeps the row locked until it ends. The first transaction
 * of the next holder therefore waits for the open transactions of the former holder, and
 * later transactions of the former holder find a higher token. Only the row locks of the
 * database order the transactions, so no clock is involved. The guarantee ends when a
 * {@link FenceSweep} deletes the row, at least a week after its token was raised.
 * <p>
 * A read-write lock has a further row for each reader slot. A reader enters the row of
 * its slot with a {@link SharedToken}, and a writer enters all {@link WriterRows}.
 * <p>
 * The statements of this class need a {@link Dialect}. On other databases, the
 * {@link PortableFence} follows the same rules.
 * <p>
 * The statements for entering run on the application's thread, in the application's
 * transaction. The class is thread-safe. Its state only chooses which statement to try
 * first. The row alone decides the outcome.
 */
public final class Fence {

	private static final int MAX_REMEMBERED = 1000;

	private static final int MAX_TRIES = 10;

	/** How long the start of the application waits for a table that is locked. */
	private static final int SETUP_SECONDS = 1;

	private final AtomicLong publications = new AtomicLong();

	private final String prefix;

	private final FenceWaitModeSelector waitModes;

	private final PortableFence portable;

	/**
	 * The token with which this process has last entered, by table and lock name. For
	 * such a token, reading the row is usually enough.
	 */
	private final Map<String, Long> raised = new LinkedHashMap<>(16, 0.75f, true) {

		private static final long serialVersionUID = 1L;

		@Override
		protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
			return size() > MAX_REMEMBERED;
		}

	};

	public Fence(String prefix) {
		this(prefix, FenceWaitMode.AUTO);
	}

	public Fence(String prefix, FenceWaitMode waitMode) {
		this(prefix, waitMode, new PortableFence((any) -> true));
	}

	public Fence(String prefix, FenceWaitMode waitMode, PortableFence portable) {
		this.prefix = prefix;
		this.portable = portable;
		this.waitModes = new FenceWaitModeSelector(waitMode);
	}

	/**
	 * Creates the table if it is missing, which ends an open transaction. It does not
	 * wait for a table that is locked.
	 */
	public void createTable(Connection connection) throws SQLException {
		if (this.portable.serves(connection)) {
			this.portable.createTable(connection, this.prefix, SETUP_SECONDS);
			return;
		}
		try {
			requireTable(connection, SETUP_SECONDS);
		}
		catch (SQLException ex) {
			if (!Schema.isMissing(ex) && !FenceBlockerFinder.isTimeout(ex)) {
				throw ex;
			}
			// On PostgreSQL, a failed statement aborts the transaction
			FenceSetupCommits.rollBack(connection);
			if (!Schema.isMissing(ex)
					&& Schema.missingTables(connection, Dialect.of(connection), this.prefix, List.of("fence"))
						.isEmpty()) {
				return;
			}
			try {
				Schema.run(connection, Schema.fenceScript(Dialect.of(connection), this.prefix));
				FenceSetupCommits.commit(connection);
			}
			catch (SQLException refused) {
				FenceSetupCommits.rollBack(connection);
				// Succeeds only if another instance has created the table at the same
				// moment
				requireTable(connection, 0);
			}
		}
	}

	/** Fails unless the table exists and has our columns. */
	private void requireTable(Connection connection, int seconds) throws SQLException {
		new FenceTableCheck(this, named("lock_fence"), connection, State.RUNNING, seconds)
			.query("select token from lock_fence where name = ? and raised_at is not null", List.of(""));
	}

	/**
	 * Returns the schema in which a connection finds the table; on MySQL and MariaDB, the
	 * database. Returns {@code null} if it finds none, if the prefix names the schema, or
	 * if the database has no dialect.
	 */
	public @Nullable String schemaOfTable(Connection connection) throws SQLException {
		if (this.portable.serves(connection)) {
			return null;
		}
		try {
			FenceTable own = lookup(connection).find(null, "", () -> SETUP_SECONDS).own();
			return (own != null) ? own.schema() : null;
		}
		catch (SQLException ex) {
			// Only on MySQL does the lookup wait for the table, and a locked table exists
			if (Dialect.of(connection) != Dialect.MYSQL || !FenceBlockerFinder.isTimeout(ex)) {
				throw ex;
			}
			return connection.getCatalog();
		}
	}

	/**
	 * Returns whether a connection finds the very table that another connection has used,
	 * and not only one with the same name. Leaves no transaction open.
	 */
	public boolean reaches(Connection connection, FenceTable table) throws SQLException {
		if (this.portable.serves(connection)) {
			return table.url().equals(ConnectionUrls.of(connection));
		}
		List<FenceTable> found = new ArrayList<>();
		FenceSetupCommits.around(connection,
				(same) -> Optional.ofNullable(lookup(same).find(table.schema(), "", () -> SETUP_SECONDS).shared())
					.ifPresent(found::add));
		return found.stream().anyMatch(table::isSameAs);
	}

	/** Returns the name of the table in a schema, for messages. */
	public String describeTable(@Nullable String schema) {
		return ((schema == null || schema.isEmpty() || namesSchema()) ? "" : schema + ".") + named("lock_fence");
	}

	public PortableFence portable() {
		return this.portable;
	}

	String prefix() {
		return this.prefix;
	}

	FenceLookup lookup(Connection connection) throws SQLException {
		return new FenceLookup(connection, Dialect.of(connection), this.prefix, this.waitModes);
	}

	FenceWaitModeSelector waitModes() {
		return this.waitModes;
	}

	boolean namesSchema() {
		return this.prefix.contains(".");
	}

	/**
	 * Enters the fence table with the token of a lock. Waits for the open transactions of
	 * former holders.
	 * @param seconds how long each statement may take, or 0 for no limit. H2 ignores it
	 * @return whether the transaction may continue
	 */
	public Outcome enter(Connection connection, State state, String name, long token, int seconds) throws SQLException {
		return enter(named("lock_fence"), connection, state, name, token, seconds);
	}

	Outcome enter(String table, Connection connection, State state, String name, long token, int seconds)
			throws SQLException {
		Outcome outcome = enter(new FenceTableCheck(this, table, connection, state, seconds),
				NameColumnCodec.of(name, connection), token);
		if (outcome == null) {
			throw keptChanging(name);
		}
		return outcome;
	}

	/** Enters one row. Returns {@code null} if other transactions keep changing it. */
	@Nullable Outcome enter(FenceTableCheck entry, String key, long token) throws SQLException {
		String table = entry.table();
		State state = entry.state();
		for (int i = 0; i < MAX_TRIES; i++) {
			Outcome known = (i > 0 || isRaised(table, key, token)) ? read(entry, FenceGuard.NONE, key, token, i > 0)
					: null;
			if (known != null) {
				return known;
			}
			boolean raised = raise(entry, FenceGuard.NONE, key, token);
			if (raised || state == State.ONE_OF_SEVERAL) {
				noteRaised(table, key, token);
			}
			if (state == State.ONE_OF_SEVERAL) {
				entry.commit();
				return Outcome.COMMITTED;
			}
			if (raised) {
				return Outcome.ENTERED;
			}
		}
		return null;
	}

	static SQLException keptChanging(String name) {
		return new SQLException("The token of lock '" + name + "' could not be stored in the fence table, "
				+ "because other transactions kept changing its row. Repeat the transaction");
	}

	/** Whether {@link #tryEnter} may be called. */
	boolean canTry(FenceTable table, Connection connection, State state, String name, long token) throws SQLException {
		return Dialect.of(connection) != Dialect.H2 && (state != State.ONE_OF_SEVERAL
				|| isRaised(table.sql(), NameColumnCodec.of(name, connection), token));
	}

	/** Does the work of {@link FenceRows#tryEnter} for a single row. */
	Optional<Outcome> tryEnter(FenceTable table, String before, Connection connection, State state, String name,
			long token, int seconds) throws SQLException {
		FenceTableCheck entry = new FenceTableCheck(this, table.sql(), connection, state, seconds);
		String key = NameColumnCodec.of(name, connection);
		if (state == State.ONE_OF_SEVERAL || isRaised(table.sql(), key, token)) {
			return Optional.ofNullable(read(entry, guard(entry, table, before), key, token, false));
		}
		if (raise(entry, guard(entry, table, before), key, token)) {
			noteRaised(table.sql(), key, token);
			return Optional.of(Outcome.ENTERED);
		}
		return Optional.ofNullable(read(entry, guard(entry, table, ""), key, token, true));
	}

	FenceGuard guard(FenceTableCheck entry, FenceTable table, String before) {
		if (namesSchema()) {
			return new FenceGuard(before, "", List.of());
		}
		return (entry.dialect() == Dialect.POSTGRESQL)
				? new FenceGuard(before, "coalesce(to_regclass(?) = to_regclass(?), true)",
						List.of(named("lock_fence"), table.sql()))
				: new FenceGuard(before, "cast(database() as binary) = cast(? as binary)", List.of(table.schema()));
	}

	/** Like {@link #compare}, and remembers a token with which the transaction enters. */
	private @Nullable Outcome read(FenceTableCheck entry, FenceGuard guard, String key, long token,
			boolean setsSavepoint) throws SQLException {
		Outcome outcome = compare(entry, guard, key, token);
		if (outcome == Outcome.ENTERED) {
			noteRaised(entry.table(), key, token);
			if (setsSavepoint) {
				entry.setSavepoint();
			}
		}
		return outcome;
	}

	/**
	 * Locks the row and compares its token with the given token.
	 * @return the outcome, or {@code null} if the token has yet to be raised
	 */
	static @Nullable Outcome compare(FenceTableCheck entry, FenceGuard guard, String key, long token)
			throws SQLException {
		List<Long> found = entry.query(guard.before() + "select token from lock_fence where name = ?"
				+ (guard.condition().isEmpty() ? "" : " and " + guard.condition())
				+ ((entry.state() == State.ONE_OF_SEVERAL) ? entry.dialect().shared() : entry.dialect().sharedRow()),
				guard.after(key));
		if (found.isEmpty() || found.get(0) < token) {
			return null;
		}
		return (found.get(0) > token) ? Outcome.REFUSED : Outcome.ENTERED;
	}

	/**
	 * Rolls back a transaction that its caller will continue to use. The connection keeps
	 * the schema and the role of its tenant.
	 */
	public static void rollBack(Connection connection) throws SQLException {
		PostgresTenant tenant;
		try {
			tenant = (Dialect.find(connection).orElse(null) == Dialect.POSTGRESQL) ? PostgresTenant.of(connection)
					: null;
		}
		finally {
			connection.rollback();
		}
		if (tenant != null) {
			tenant.restore(connection);
		}
	}

	/**
	 * Rolls back the work of a transaction, but commits the tokens that it has raised. If
	 * the tokens were rolled back too, a former holder could write again although the
	 * later holder has already begun.
	 */
	@SuppressWarnings("try")
	public static void rollBackTheRest(Connection connection) throws SQLException {
		try (PostgresAutosave ignored = PostgresAutosave.suspend(connection, Dialect.of(connection))) {
			PlainSql.execute(connection, "rollback to savepoint " + FenceTableCheck.BEGINNING);
		}
		connection.commit();
	}

	/**
	 * Returns the counter that numbers the publications of all {@link SharedToken}s.
	 */
	AtomicLong publications() {
		return this.publications;
	}

	boolean isRaised(String table, String key, long token) {
		return Long.valueOf(token).equals(lastRaised(table, key));
	}

	private @Nullable Long lastRaised(String table, String key) {
		synchronized (this.raised) {
			return this.raised.get(table + " " + key);
		}
	}

	void noteRaised(String table, String key, long token) {
		synchronized (this.raised) {
			this.raised.put(table + " " + key, token);
		}
	}

	/**
	 * Raises the row to the given token. Returns {@code false} if the row was not raised,
	 * or if the update count does not prove that it was.
	 */
	static boolean raise(FenceTableCheck entry, FenceGuard guard, String key, long token) throws SQLException {
		String row = guard.condition().isEmpty() ? "values (?, ?)" : "select ?, ? where " + guard.condition();
		return switch (entry.dialect()) {
			case POSTGRESQL -> entry.change(
					guard.before() + "insert into lock_fence as f (token, name) " + row + " on conflict (name) "
							+ "do update set token = excluded.token, raised_at = current_timestamp "
							+ "where f.token < excluded.token"
							+ ((entry.state() == State.NEW) ? "; " + FenceTableCheck.SET_SAVEPOINT : ""),
					guard.after(token, key)) > 0;
			case MYSQL, MARIADB -> raiseOnInnoDb(entry, guard, key, token) && entry.setSavepoint();
			case H2 -> (entry.change("update lock_fence set raised_at = current_timestamp, token = ? where name = ? "
					+ "and token < " + token, List.of(token, key)) > 0 || insert(entry, key, token))
					&& entry.setSavepoint();
		};
	}

	/**
	 * Uses one statement: with two, transactions would lock the gap for a new name and
	 * block each other there.
	 * <p>
	 * A changed row counts twice, but an inserted row counts once, as does a row with a
	 * higher token. A row that may be new is therefore offered twice, with different
	 * times. The second offer changes the row, unless the row has a higher token, the
	 * guard fails, or the table lacks its key. In these cases, no offer counts more than
	 * once.
	 */
	private static boolean raiseOnInnoDb(FenceTableCheck entry, FenceGuard guard, String key, long token)
			throws SQLException {
		boolean mayBeNew = entry.fence().lastRaised(entry.table(), key) == null;
		List<Object> values = mayBeNew ? guard.after(token, key, token, key) : guard.after(token, key);
		values.addAll(guard.values());
		String applies = "token <= values(token)" + (guard.condition().isEmpty() ? "" : " and " + guard.condition());
		Dialect dialect = entry.dialect();
		String sql = dialect.countedInsert() + " lock_fence (token, name, raised_at) values "
				+ (mayBeNew ? "(?, ?, " + dialect.countedTime(-1) + "), " : "") + "(?, ?, " + dialect.countedTime(0)
				+ ") on duplicate key update raised_at = if(" + applies + ", values(raised_at), raised_at), "
				+ "token = if(" + applies + ", values(token), token)";
		return entry.change(sql, values) > (mayBeNew ? 2 : 1);
	}

	private static boolean insert(FenceTableCheck entry, String key, long token) throws SQLException {
		try {
			return entry.change("insert into lock_fence (token, name) values (?, ?)", List.of(token, key)) > 0;
		}
		catch (SQLException ex) {
			if (PlainSql.breaksConstraint(ex)) {
				return false;
			}
			throw ex;
		}
	}

	String named(String sql) {
		return Schema.withPrefix(this.prefix, sql);
	}

	/** The state of a transaction when it enters. */
	public enum State {

		/** The transaction has done nothing yet. */
		NEW,

		/**
		 * The transaction has done nothing yet, and its holder runs several transactions
		 * that must not wait for each other. The first of them therefore commits the new
		 * token at once, and all take a shared lock. On H2, the next holder does not wait
		 * for these transactions.
		 */
		ONE_OF_SEVERAL,

		/** The transaction began before the lock was taken. */
		RUNNING

	}

	/** What became of a transaction that wanted to enter. */
	public enum Outcome {

		/** The transaction may continue. */
		ENTERED,

		/** A transaction of a later holder has begun. */
		REFUSED,

		/**
		 * The transaction was committed to publish its token, which has released all its
		 * rows. The caller must enter again with each lock.
		 */
		COMMITTED

	}

}
