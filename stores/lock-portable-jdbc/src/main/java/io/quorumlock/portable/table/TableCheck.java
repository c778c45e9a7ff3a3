package io.quorumlock.portable.table;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.quorumlock.store.LockStore;
import io.quorumlock.store.LockStore.Stored;
import io.quorumlock.store.LockStore.Write;
import io.quorumlock.store.LockStoreException;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * Tries the table and the driver with a few rows of its own, and refuses them if they
 * would make the locks unsafe. It proves nothing about durability or about concurrent
 * statements.
 */
final class TableCheck {

	/** The keys of all records begin with a letter. */
	private static final String PREFIX = "0";

	/**
	 * Has the characters that databases and drivers like to escape, and ends with a
	 * space.
	 */
	private static final String SAMPLE = "[x]\\|^'\"%_~ ";

	/** Exceeds the 64 KiB to which the smaller types for large texts are limited. */
	private static final String LONG_TEXT = SAMPLE.repeat(70_000 / SAMPLE.length());

	private final SqlSession session;

	private final RowReader reader;

	private final RowWriter writer;

	/** The keys have the hour, so that a later check can tell which were left behind. */
	private final long hour = TimeUnit.MICROSECONDS.toHours(Ticker.system().wallMicros());

	private final String own = PREFIX + this.hour + "-" + Entropy.system().id() + "-";

	private TableCheck(SqlSession session, RowReader reader, RowWriter writer) {
		this.session = session;
		this.reader = reader;
		this.writer = writer;
	}

	static void run(SqlSession session, RowReader reader, RowWriter writer, IncarnationQueries queries)
			throws SQLException {
		TableCheck check = new TableCheck(session, reader, writer);
		try {
			try {
				check.keys();
				check.versionsAndTexts();
				queries.check(session, check.own + "A");
			}
			catch (LockStoreException ex) {
				check.removeRowsAfter(ex);
				throw ex;
			}
			check.removeRows();
		}
		catch (SQLException ex) {
			if (SqlFailures.mayPass(ex)) {
				throw ex;
			}
			if (SqlFailures.lacksQuota(ex)) {
				throw SqlFailures.explain(ex);
			}
			LockStoreException refusal = check.refusal("has refused a statement " + SqlFailures.codes(ex),
					"Let the user select, insert, update and delete in it. If it has other column types", ex);
			check.removeRowsAfter(refusal);
			throw refusal;
		}
	}

	private void keys() throws SQLException {
		List<String> keys = List.of(this.own + "-", this.own + "A", this.own + "_", this.own + "a", this.own + "aa",
				this.own + "z".repeat(LockStore.MAX_KEY_LENGTH - this.own.length()));
		// A single statement comes first, because only there must the driver count its
		// rows
		require(write(new Write(keys.get(0), null, SAMPLE)).size() == 1, "does not accept a new row");
		require(!this.writer.insertBlindly(this.session, keys.get(0), SAMPLE),
				"accepts two rows with the same key, because 'record_key' is not its primary key");
		this.writer.chooseStatements(this.session, keys.get(0));
		List<Write> others = keys.stream().skip(1).map((key) -> new Write(key, null, SAMPLE)).toList();
		require(this.writer.write(this.session, others).size() == others.size(),
				"does not tell keys apart that differ in case");
		require(this.reader.page(this.session, this.own, this.own + "~").stream().map(Row::key).toList().equals(keys),
				"changes its keys, or does not sort them by their bytes");
	}

	private void versionsAndTexts() throws SQLException {
		String key = this.own + "a";
		String other = this.own + "aa";
		Stored first = read(key);
		require(first.text().equals(SAMPLE), "pads or changes short texts");
		String second = write(new Write(key, first.version(), LONG_TEXT)).get(key);
		require(second != null, "rounds versions, or does not count an updated row");
		Stored stored = read(key);
		require(stored.version().equals(second), "rounds or changes versions");
		require(stored.text().equals(LONG_TEXT), "shortens or changes long texts");
		require(write(new Write(key, first.version(), SAMPLE)).isEmpty(), "counts a row that was not updated");
		Map<String, String> batch = write(new Write(key, first.version(), SAMPLE),
				new Write(other, read(other).version(), SAMPLE));
		require(batch.keySet().equals(Set.of(other)), "miscounts the updated rows of a batch");
	}

	private Map<String, String> write(Write... writes) throws SQLException {
		return this.writer.write(this.session, List.of(writes));
	}

	private Stored read(String key) throws SQLException {
		Stored stored = this.reader.read(this.session, List.of(key)).get(key);
		if (stored == null) {
			throw refusal("does not show a row that was just written",
					"Bypass any proxy that sends reads to replicas. If there is none", null);
		}
		return stored;
	}

	/** Deletes the rows of this check, and those of checks that were killed a day ago. */
	private void removeRows() throws SQLException {
		delete(this.own, this.own + "~");
		delete(PREFIX + "0", PREFIX + (this.hour - 24));
	}

	private void removeRowsAfter(LockStoreException refusal) {
		try {
			delete(this.own, this.own + "~");
		}
		catch (SQLException ex) {
			refusal.addSuppressed(ex);
		}
	}

	/**
	 * Deletes row by row, because a range would lock the rows of others on some
	 * databases.
	 */
	private void delete(String from, String before) throws SQLException {
		for (Row row : this.reader.page(this.session, from, before)) {
			this.session.update("delete from " + this.reader.table() + " where record_key = ?",
					List.of(Row.bytes(row.key())));
		}
	}

	private void require(boolean holds, String fault) throws SQLException {
		if (!holds) {
			throw refusal(fault,
					"Remove options of the driver that change statements or their counts. If there are none", null);
		}
	}

	private LockStoreException refusal(String fault, String remedy, @Nullable SQLException cause) throws SQLException {
		String table = this.reader.table();
		return LockStoreException.refusal("the table " + table + " " + fault + ". " + remedy
				+ ", stop all instances, and create the table again with: "
				+ TableScript.of(this.session.product()).statement(table), cause);
	}

}
