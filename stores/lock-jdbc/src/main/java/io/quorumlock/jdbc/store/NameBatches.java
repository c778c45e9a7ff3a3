package io.quorumlock.jdbc.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.quorumlock.node.SessionId;
import org.jspecify.annotations.Nullable;

/**
 * The statements that read, add or change the rows of many names in one round trip. All
 * names are given as they are stored.
 */
abstract class NameBatches {

	/** The columns of a table {@code q} of changes, in the order of {@link #row}. */
	static final List<String> COLUMNS = List.of("holder", "token", "session_id", "lease", "successor", "fence",
			"fence_kept_until", "queue", "queue_kept_until", "next_session_id", "kept_until", "name", "version",
			"changes_owner", "needs_asker");

	/** How many of the first columns are copied into the row. */
	private static final int COPIED = COLUMNS.indexOf("name");

	final SqlRunner runner;

	final LeaseStatements sql;

	NameBatches(SqlRunner runner, LeaseStatements sql) {
		this.runner = runner;
		this.sql = sql;
	}

	static NameBatches of(SqlRunner runner, LeaseStatements sql) {
		return switch (runner.dialect) {
			case POSTGRESQL -> new PostgresNameBatches(runner, sql);
			case MYSQL, MARIADB -> new MySqlNameBatches(runner, sql);
			case H2 -> new H2NameBatches(runner, sql);
		};
	}

	/** See {@link LeaseTables#readAll}. */
	final List<StoredState> read(List<String> names, @Nullable SessionId session) throws SQLException {
		StoredState[] states = new StoredState[names.size()];
		// Rows are matched by their place, as a database may change the letters of a name
		try (ResultSet rows = prepareRead(names, (session != null) ? session.reveal() : null).executeQuery()) {
			while (rows.next()) {
				states[rows.getInt("place") - 1] = NodeRowMapper.state(rows);
			}
		}
		return List.of(states);
	}

	/** Prepares a statement of {@link LeaseStatements#readAll}. */
	abstract SqlCall prepareRead(List<String> names, @Nullable String session) throws SQLException;

	/** See {@link LeaseTables#addAll}. */
	abstract void add(List<String> names) throws SQLException;

	/** See {@link LeaseTables#changeAll}. */
	abstract List<NameChange> change(List<NameChange> changes, LeaseTables.@Nullable Asker asker) throws SQLException;

	/**
	 * Fails with a timeout, and at once, if another transaction is inserting one of these
	 * names. No query shows such a row. May add empty rows for the names.
	 */
	abstract void probeInserts(List<String> names) throws SQLException;

	/**
	 * Finds names that cannot be inserted although {@link #probeInserts} does not show
	 * it. This may wait for a lock, and may add empty rows for the names.
	 * @param names sorted names that have no row
	 */
	List<String> inLockedGap(List<String> names) throws SQLException {
		return List.of();
	}

	/** Returns those of the names that have a committed row. */
	final Set<String> present(List<String> names) throws SQLException {
		return select(names, "");
	}

	/** Returns those of the names that have a row which no transaction has locked. */
	final Set<String> unlocked(List<String> names) throws SQLException {
		return select(names, " for update skip locked");
	}

	private Set<String> select(List<String> names, String locking) throws SQLException {
		String statement = "select name from lock_name where name in " + PlainSql.placeholders(names.size()) + locking;
		return new HashSet<>(this.runner.prepareOnce(statement, names.toArray()).strings());
	}

	/** Returns the values of a change, in the order of {@link #COLUMNS}. */
	final List<@Nullable Object> row(NameChange change) throws SQLException {
		List<@Nullable Object> values = NodeRowMapper.values(change);
		values.addAll(Arrays.asList(this.runner.column(change.name()), change.former().version(),
				change.changesOwner() ? 1L : 0L, change.needsAsker() ? 1L : 0L));
		return values;
	}

	/** Returns the assignments that apply a change {@code q} to its row {@code l}. */
	static String assignments(String target) {
		return COLUMNS.subList(0, COPIED)
			.stream()
			.map((column) -> target + column + " = q." + column + ", ")
			.collect(Collectors.joining()) + target
				+ "since = case when q.changes_owner = 1 then current_timestamp else l.since end, " + target
				+ "version = l.version + 1";
	}

	/** Returns the condition under which the session allows a change {@code q}. */
	final String isAllowed(LeaseTables.@Nullable Asker asker) {
		return "(q.needs_asker = 0" + ((asker != null) ? " or " + this.sql.isAlive : "") + ")";
	}

	/** Returns the values for the statement of {@link LeaseStatements#change}. */
	final List<@Nullable Object> values(NameChange change, LeaseTables.@Nullable Asker asker) throws SQLException {
		String savedValues = ListColumnCodec.savedValues(change.next().savedValues());
		List<@Nullable Object> values = NodeRowMapper.values(change);
		values.add((savedValues != null) ? NameColumnCodec.escapeForeign(savedValues, this.runner.connection) : null);
		values.add(this.runner.column(change.name()));
		values.add(change.former().version());
		values.addAll(valuesOf(asker));
		return values;
	}

	/**
	 * Returns the values for {@link LeaseStatements#isAlive}, none if there is no asker.
	 */
	static List<Object> valuesOf(LeaseTables.@Nullable Asker asker) {
		return (asker != null) ? List.of(asker.session().reveal(), asker.connection()) : List.of();
	}

}
