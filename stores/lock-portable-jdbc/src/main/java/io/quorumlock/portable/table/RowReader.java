package io.quorumlock.portable.table;

import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

import io.quorumlock.store.LockStore.Stored;
import io.quorumlock.store.LockStoreException;

/** The queries on the table. */
final class RowReader {

	private static final int PAGE = 100;

	private static final int KEYS_PER_QUERY = 64;

	/** The characters after which a page takes no further record. */
	private static final int PAGE_LENGTH = 1_000_000;

	/**
	 * Lets the database plan for a page. It is standard SQL, which not all of them know.
	 */
	private static final String FIRST_ROWS = " offset 0 rows fetch next " + PAGE + " rows only";

	/** Sorts before every character of a key, and after the bytes that pad a key. */
	private static final String LOWEST = "!";

	/** Sorts after every character of a key. */
	private static final String HIGHEST = "~";

	/** The rows of a {@link TableCheck} sort before this key. */
	private static final String FIRST_KEY = "A";

	private final String table;

	private volatile String firstRows = FIRST_ROWS;

	private volatile TailQuery tailQuery = TailQuery.PLAIN;

	RowReader(String table) {
		this.table = table;
	}

	String table() {
		return this.table;
	}

	/** Fails unless the table exists with all its columns, and may be read. */
	void probe(SqlSession session) throws SQLException {
		whole(session, LOWEST);
	}

	/** Finds out how to read a page and a long row from this database. */
	void chooseQueries(SqlSession session) throws SQLException {
		this.tailQuery = TailQuery.of(session.product());
		try {
			page(session, LOWEST, LOWEST);
		}
		catch (SQLException ex) {
			if (SqlFailures.mayPass(ex)) {
				throw ex;
			}
			this.firstRows = "";
		}
	}

	Map<String, Stored> read(SqlSession session, List<String> keys) throws SQLException {
		Map<String, Stored> records = new HashMap<>();
		for (Row row : heads(session, keys).values()) {
			add(session, row, records);
		}
		return records;
	}

	/** Returns the rows of some keys without their tails, by their keys. */
	Map<String, Row> heads(SqlSession session, List<String> keys) throws SQLException {
		Map<String, Row> rows = new HashMap<>();
		for (int from = 0; from < keys.size(); from += KEYS_PER_QUERY) {
			for (Row row : lookUp(session, keys.subList(from, Math.min(keys.size(), from + KEYS_PER_QUERY)))) {
				if (rows.put(row.key(), row) != null) {
					throw duplicates();
				}
			}
		}
		return rows;
	}

	/** For a list of keys in one condition, Derby may scan the whole table. */
	private List<Row> lookUp(SqlSession session, List<String> keys) throws SQLException {
		int places = SqlSession.roundedSize(keys.size());
		List<byte[]> parameters = IntStream.range(0, places)
			.mapToObj((i) -> Row.bytes((i < keys.size()) ? keys.get(i) : LOWEST))
			.toList();
		String one = "select " + Row.COLUMNS + " from " + this.table + " where record_key = ?";
		return session.query(String.join(" union all ", Collections.nCopies(places, one)), parameters, places + 1,
				Row::withoutTail);
	}

	LockStoreException duplicates() {
		return LockStoreException.refusal("the table " + this.table + " has several rows with the same key; stop all "
				+ "instances, empty the table, and make 'record_key' its primary key", null);
	}

	SortedMap<String, Stored> list(SqlSession session, String prefix, String after) throws SQLException {
		SortedMap<String, Stored> records = new TreeMap<>();
		String from = Collections.max(List.of(FIRST_KEY, prefix, after + LOWEST));
		while (records.isEmpty()) {
			List<Row> rows = page(session, from, prefix + HIGHEST);
			if (rows.isEmpty()) {
				break;
			}
			int length = 0;
			for (int i = 0; i < rows.size() && length < PAGE_LENGTH; i++) {
				length += add(session, rows.get(i), records);
			}
			// All records of the page may have been deleted before their tails were read
			from = rows.get(rows.size() - 1).key() + LOWEST;
		}
		return records;
	}

	List<Row> page(SqlSession session, String from, String before) throws SQLException {
		return session.query(
				"select " + Row.COLUMNS + " from " + this.table
						+ " where record_key >= ? and record_key < ? order by record_key" + this.firstRows,
				List.of(Row.bytes(from), Row.bytes(before)), PAGE, this.firstRows.isEmpty(), Row::withoutTail);
	}

	/**
	 * Adds the record of a row, and returns the length of its text. A long record is read
	 * again as a whole, because it may have changed.
	 */
	private int add(SqlSession session, Row found, Map<String, Stored> records) throws SQLException {
		int length = 0;
		for (Row row : found.isContinued() ? whole(session, found.key()) : List.of(found)) {
			Stored stored = row.stored();
			records.put(row.key(), stored);
			length += stored.text().length();
		}
		return length;
	}

	private List<Row> whole(SqlSession session, String key) throws SQLException {
		return this.tailQuery.run(session, this.table, key);
	}

}
