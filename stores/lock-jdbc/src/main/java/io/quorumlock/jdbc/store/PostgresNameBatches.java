package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/** The statements for many names in PostgreSQL, which takes each column as an array. */
final class PostgresNameBatches extends NameBatches {

	private static final Set<String> TEXT_COLUMNS = Set.of("holder", "session_id", "successor", "queue",
			"next_session_id", "name");

	private static final String NAMES = "unnest(?::text[]) with ordinality q(name, place)";

	/**
	 * An update locks its rows in whatever order its plan finds them, so a lateral
	 * subquery locks them first, in the order of the arrays.
	 */
	private static final String CHANGE = """
			with changes as materialized (
				select q.* from unnest(ARRAYS) with ordinality q(COLUMNS, place),
					lateral (select 1 from lock_name k where k.name = q.name and k.version = q.version for update) k
				where ALLOWED)
			update lock_name l set ASSIGNMENTS from changes q where l.name = q.name and l.version = q.version
			returning q.place
			"""
		.replace("ARRAYS",
				COLUMNS.stream()
					.map((column) -> TEXT_COLUMNS.contains(column) ? "?::text[]" : "?::int8[]")
					.collect(Collectors.joining(", ")))
		.replace("COLUMNS", String.join(", ", COLUMNS))
		.replace("ASSIGNMENTS", assignments(""));

	/**
	 * Shortens the wait for this transaction only, which also works behind a pooler. The
	 * name of the setting is split so that it does not receive the prefix of the tables.
	 */
	private static final String SHORT_WAIT = " where (select set_config('lock' || '_timeout', '10ms', true)) <> ''";

	private final String read;

	PostgresNameBatches(SqlRunner runner, LeaseStatements sql) {
		super(runner, sql);
		this.read = sql.readAll(NAMES);
	}

	@Override
	SqlCall prepareRead(List<String> names, @Nullable String session) throws SQLException {
		return this.runner.prepare(this.read, names.toArray(String[]::new), session);
	}

	@Override
	void add(List<String> names) throws SQLException {
		add(names, "");
	}

	@Override
	void probeInserts(List<String> names) throws SQLException {
		add(names, SHORT_WAIT);
	}

	private void add(List<String> names, String condition) throws SQLException {
		String statement = this.sql.addNames(NAMES) + condition + Dialect.POSTGRESQL.unlessPresent();
		this.runner.prepare(statement, (Object) names.toArray(String[]::new)).executeUpdate();
	}

	@Override
	List<NameChange> change(List<NameChange> changes, LeaseTables.@Nullable Asker asker) throws SQLException {
		List<@Nullable Object[]> arrays = new ArrayList<>();
		for (String column : COLUMNS) {
			arrays.add(TEXT_COLUMNS.contains(column) ? new String[changes.size()] : new Long[changes.size()]);
		}
		for (int i = 0; i < changes.size(); i++) {
			List<@Nullable Object> row = row(changes.get(i));
			for (int column = 0; column < row.size(); column++) {
				arrays.get(column)[i] = row.get(column);
			}
		}
		List<Object> values = new ArrayList<>(arrays);
		values.addAll(valuesOf(asker));
		return this.runner.prepare(CHANGE.replace("ALLOWED", isAllowed(asker)), values.toArray())
			.rows((row) -> changes.get(row.getInt(1) - 1));
	}

}
