package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * The statements for many names in MySQL and MariaDB. These databases have no arrays, so
 * the values form a derived table, and the text of a statement depends on their number.
 */
final class MySqlNameBatches extends NameBatches {

	private static final String FIRST_CHANGE = COLUMNS.stream()
		.map((column) -> "? as " + column)
		.collect(Collectors.joining(", ", "select ", ""));

	private static final String FURTHER_CHANGE = " union all select ?" + ", ?".repeat(COLUMNS.size() - 1);

	MySqlNameBatches(SqlRunner runner, LeaseStatements sql) {
		super(runner, sql);
	}

	private static String table(List<String> names) {
		return IntStream.rangeClosed(1, names.size())
			.mapToObj((place) -> "select ? as name, " + place + " as place")
			.collect(Collectors.joining(" union all ", "(", ") q"));
	}

	@Override
	SqlCall prepareRead(List<String> names, @Nullable String session) throws SQLException {
		List<@Nullable Object> values = new ArrayList<>(names);
		values.add(session);
		return this.runner.prepareOnce(this.sql.readAll(table(names)), values.toArray());
	}

	@Override
	void add(List<String> names) throws SQLException {
		add("", names, " order by q.place");
	}

	private void add(String settings, List<String> names, String clause) throws SQLException {
		String statement = settings + this.sql.addNames(table(names)) + clause
				+ " on duplicate key update lock_name.version = lock_name.version";
		this.runner.prepareOnce(statement, names.toArray()).executeUpdate();
	}

	@Override
	void probeInserts(List<String> names) throws SQLException {
		if (this.runner.dialect == Dialect.MARIADB) {
			add("set statement innodb_lock_wait_timeout = 0 for ", names, " order by q.place");
			return;
		}
		// An insert of MySQL waits for at least a second
		String statement = "select 1 from " + table(names)
				+ " straight_join lock_name l force index (primary) on l.name = q.name for update nowait";
		this.runner.prepareOnce(statement, names.toArray()).executeQuery().close();
	}

	/**
	 * Finds the names in a locked gap. InnoDB also locks the gaps between rows, for
	 * example if a transaction deletes a name that has no row. In MySQL, only an insert
	 * notices such a lock. The insert records its progress in a variable, and the gap
	 * reaches from the name at which it stopped to the next row.
	 */
	@Override
	List<String> inLockedGap(List<String> names) throws SQLException {
		if (this.runner.dialect == Dialect.MARIADB) {
			return List.of();
		}
		try {
			add("", names, " where (@quorum_place := q.place) > 0");
			return List.of();
		}
		catch (SQLException ex) {
			if (!LockedRowTracker.isTimeout(ex)) {
				throw ex;
			}
		}
		int place = this.runner.prepare("select @quorum_place").row((row) -> row.getInt(1));
		// A proxy may have lost the variable
		int first = Math.max(0, Math.min(place, names.size()) - 1);
		String end = this.runner.prepare("select min(name) from lock_name where name > ?", names.get(first))
			.firstString();
		return names.stream()
			.skip(first)
			.filter((name) -> end == null || name.compareTo(end) < 0 || name.equals(names.get(first)))
			.toList();
	}

	/**
	 * The order of the join is fixed, so only the given rows are locked, and in their
	 * order. The database reports how many rows it has changed, but not which ones.
	 */
	@Override
	List<NameChange> change(List<NameChange> changes, LeaseTables.@Nullable Asker asker) throws SQLException {
		List<@Nullable Object> values = new ArrayList<>();
		for (NameChange change : changes) {
			values.addAll(row(change));
		}
		values.addAll(valuesOf(asker));
		String statement = "update (" + FIRST_CHANGE + FURTHER_CHANGE.repeat(changes.size() - 1)
				+ ") q straight_join lock_name l force index (primary) on l.name = q.name set " + assignments("l.")
				+ " where l.version = q.version and " + isAllowed(asker);
		int count = this.runner.prepareOnce(statement, values.toArray()).executeUpdate();
		return (count == changes.size()) ? changes : List.of();
	}

}
