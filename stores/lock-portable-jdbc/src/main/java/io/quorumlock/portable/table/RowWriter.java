package io.quorumlock.portable.table;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.quorumlock.store.LockStore.Write;
import io.quorumlock.store.LockStoreException;
import io.quorumlock.time.Entropy;
import org.jspecify.annotations.Nullable;

/**
 * Sends the conditional writes. Those with the same statement share a JDBC batch. Drivers
 * differ in what they report of a batch, and in what they keep of one that fails. But
 * each write has a random version, so a query shows what was made.
 * <p>
 * Servers and drivers log each duplicate key. An insert therefore looks for its key
 * first, in the same statement where that is known to be harmless, so that only a race
 * causes an error.
 */
final class RowWriter {

	private final Entropy entropy = Entropy.system();

	private final RowReader reader;

	private final String table;

	private boolean insertsIfAbsent;

	private @Nullable FirebirdBlocks blocks;

	RowWriter(RowReader reader) {
		this.reader = reader;
		this.table = reader.table();
	}

	/**
	 * Finds out which of the statements that save round trips the database accepts.
	 * @param key the key of a row that exists
	 */
	void chooseStatements(SqlSession session, String key) throws SQLException {
		String product = session.product();
		this.blocks = product.startsWith("Firebird") ? new FirebirdBlocks(this.table) : null;
		if (this.blocks == null && !product.equals("PostgreSQL")) {
			// Where reads take locks, as in Derby, two such inserts of one key can
			// deadlock
			return;
		}
		RowChange.Sql insert = RowChange.of(new Write(key, null, "text"), this.entropy).insertIfAbsent(this.table);
		try {
			this.insertsIfAbsent = session.update(insert.text(), insert.parameters()) == 0;
		}
		catch (SQLException ex) {
			if (SqlFailures.mayPass(ex)) {
				throw ex;
			}
			this.insertsIfAbsent = false;
		}
	}

	/** See {@link io.quorumlock.store.LockStore#writeAll}. */
	Map<String, String> write(SqlSession session, List<Write> writes) throws SQLException {
		// A batch may keep its rows locked to its end, and one order rules out deadlocks
		List<RowChange> changes = writes.stream()
			.sorted(Comparator.comparing(Write::key))
			.map((write) -> RowChange.of(write, this.entropy))
			.toList();
		Set<String> taken = this.reader
			.heads(session,
					changes.stream()
						.filter((each) -> each.isInsert() && !looksForItself(each))
						.map(RowChange::key)
						.toList())
			.keySet();
		Map<String, List<RowChange>> batches = new LinkedHashMap<>();
		for (RowChange change : changes) {
			if (!taken.contains(change.key())) {
				batches.computeIfAbsent(fitsBlock(change) ? "" : sqlOf(change).text(), (kind) -> new ArrayList<>())
					.add(change);
			}
		}
		Map<String, String> versions = new HashMap<>();
		for (List<RowChange> batch : batches.values()) {
			int most = fitsBlock(batch.get(0)) ? FirebirdBlocks.MAX_CHANGES : batch.size();
			for (int from = 0; from < batch.size(); from += most) {
				sendAll(session, batch.subList(from, Math.min(batch.size(), from + most)))
					.forEach((made) -> versions.put(made.key(), made.nextVersion()));
			}
		}
		return versions;
	}

	/** Inserts a record without looking for its key, and returns whether it was made. */
	boolean insertBlindly(SqlSession session, String key, String text) throws SQLException {
		RowChange change = RowChange.of(new Write(key, null, text), this.entropy);
		return send(session, change, change.plain(this.table));
	}

	private boolean looksForItself(RowChange change) {
		return this.insertsIfAbsent && change.isInsert() && change.isShort();
	}

	private boolean fitsBlock(RowChange change) {
		return this.blocks != null && change.isShort();
	}

	private RowChange.Sql sqlOf(RowChange change) {
		return looksForItself(change) ? change.insertIfAbsent(this.table) : change.plain(this.table);
	}

	private boolean send(SqlSession session, RowChange change, RowChange.Sql sql) throws SQLException {
		try {
			return isOneRow(session.update(sql.text(), sql.parameters()));
		}
		catch (SQLException ex) {
			if (change.isInsert() && SqlFailures.isViolation(ex)) {
				return false;
			}
			throw ex;
		}
	}

	/** Sends changes of one kind, and returns those that were made. */
	private List<RowChange> sendAll(SqlSession session, List<RowChange> changes) throws SQLException {
		RowChange first = changes.get(0);
		if (changes.size() == 1) {
			return send(session, first, sqlOf(first)) ? changes : List.of();
		}
		int[] counts;
		try {
			counts = (this.blocks != null && fitsBlock(first)) ? this.blocks.send(session, changes) : session
				.updateAll(sqlOf(first).text(), changes.stream().map((each) -> sqlOf(each).parameters()).toList());
		}
		catch (SQLException ex) {
			if (SqlFailures.isDisconnect(ex) || !(SqlFailures.isViolation(ex) || SqlFailures.isRolledBack(ex))) {
				throw ex;
			}
			return settle(session, changes);
		}
		List<RowChange> made = new ArrayList<>();
		List<RowChange> unknown = new ArrayList<>();
		for (int i = 0; i < changes.size(); i++) {
			if (counts[i] == Statement.SUCCESS_NO_INFO || counts[i] == Statement.EXECUTE_FAILED) {
				unknown.add(changes.get(i));
			}
			else if (isOneRow(counts[i])) {
				made.add(changes.get(i));
			}
		}
		made.addAll(settle(session, unknown));
		return made;
	}

	/**
	 * Looks up what has become of some changes, repeats those whose rows are still as
	 * expected, and returns those that were made. A missing row does not show who has
	 * deleted it, so such a deletion is left out.
	 */
	private List<RowChange> settle(SqlSession session, List<RowChange> changes) throws SQLException {
		Map<String, Row> rows = this.reader.heads(session, changes.stream().map(RowChange::key).toList());
		List<RowChange> made = new ArrayList<>();
		for (RowChange change : changes) {
			Row row = rows.get(change.key());
			Long present = (row != null) ? row.version() : null;
			if (String.valueOf(present).equals(change.nextVersion())) {
				made.add(change);
			}
			else if (Objects.equals(present, change.former())) {
				// The insert may have been made and deleted since, and a key must never
				// have the same version twice
				RowChange repeated = change.withNewVersion(this.entropy);
				if (send(session, repeated, sqlOf(repeated))) {
					made.add(repeated);
				}
			}
		}
		return made;
	}

	private boolean isOneRow(int count) {
		if (count > 1) {
			throw LockStoreException.refusal(
					"the database reports " + count + " changed rows for a statement on one "
							+ "key; make 'record_key' the primary key of " + this.table + ", and remove its triggers",
					null);
		}
		if (count < 0) {
			throw LockStoreException.refusal("the driver does not report how many rows a statement has changed; on "
					+ "SQL Server, turn NOCOUNT off for the connection of the locks", null);
		}
		return count == 1;
	}

}
