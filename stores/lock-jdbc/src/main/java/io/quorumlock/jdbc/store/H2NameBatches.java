package io.quorumlock.jdbc.store;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The statements for many names in H2. It writes with batches of JDBC, in which each row
 * is a transaction of its own.
 */
final class H2NameBatches extends NameBatches {

	private final String read;

	H2NameBatches(SqlRunner runner, LeaseStatements sql) {
		super(runner, sql);
		this.read = sql.readAll("unnest(cast(? as varchar array)) with ordinality q(name, place)");
	}

	@Override
	SqlCall prepareRead(List<String> names, @Nullable String session) throws SQLException {
		return this.runner.prepare(this.read, names.toArray(String[]::new), session);
	}

	@Override
	void add(List<String> names) throws SQLException {
		for (String name : names) {
			this.runner.prepare(this.sql.addName, name).statement().addBatch();
		}
		try {
			this.runner.prepare(this.sql.addName).statement().executeBatch();
		}
		catch (BatchUpdateException ex) {
			// H2 carries on after a row that another instance has just added
			for (SQLException each = ex; each != null; each = each.getNextException()) {
				if (!PlainSql.breaksConstraint(each)) {
					throw each;
				}
			}
		}
	}

	@Override
	void probeInserts(List<String> names) throws SQLException {
		long former = H2LockTimeout.replace(this.runner.connection, 1);
		try {
			add(names);
		}
		finally {
			H2LockTimeout.replace(this.runner.connection, former);
		}
	}

	@Override
	List<NameChange> change(List<NameChange> changes, LeaseTables.@Nullable Asker asker) throws SQLException {
		Map<String, List<NameChange>> byStatement = new LinkedHashMap<>();
		for (NameChange change : changes) {
			byStatement.computeIfAbsent(this.sql.change(change, change.needsAsker()), (key) -> new ArrayList<>())
				.add(change);
		}
		List<NameChange> stored = new ArrayList<>();
		for (Map.Entry<String, List<NameChange>> each : byStatement.entrySet()) {
			for (NameChange change : each.getValue()) {
				List<@Nullable Object> values = values(change, change.needsAsker() ? asker : null);
				this.runner.prepare(each.getKey(), values.toArray()).statement().addBatch();
			}
			int[] counts = this.runner.prepare(each.getKey()).statement().executeBatch();
			for (int i = 0; i < counts.length; i++) {
				if (counts[i] > 0) {
					stored.add(each.getValue().get(i));
				}
			}
		}
		return stored;
	}

}
