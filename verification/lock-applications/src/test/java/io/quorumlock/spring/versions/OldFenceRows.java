package io.quorumlock.spring.versions;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Rows of the fence table that a sweep deletes. They fill more than two pages on every
 * database. They would make a record too large, so the recorder removes them, and the
 * test adds them again.
 */
final class OldFenceRows {

	private static final String PREFIX = "shop/old-";

	/** All numbers have as many digits, so that the names are in the same order. */
	private static final int FIRST = 100_000;

	private static final int END = 125_000;

	private static final int ROWS_PER_INSERT = 1000;

	private final JdbcTemplate database;

	OldFenceRows(Store store) {
		this.database = new JdbcTemplate(new DriverManagerDataSource(store.url()));
	}

	void add() {
		this.database.batchUpdate(IntStream.iterate(FIRST, (from) -> from < END, (from) -> from + ROWS_PER_INSERT)
			.mapToObj(OldFenceRows::insert)
			.toArray(String[]::new));
	}

	private static String insert(int from) {
		return IntStream.range(from, from + ROWS_PER_INSERT)
			.mapToObj((number) -> "('" + PREFIX + number + "', 1, '2020-01-01 00:00:00')")
			.collect(Collectors.joining(", ", "insert into lock_fence (name, token, raised_at) values ", ""));
	}

	void remove() {
		this.database.update("delete from lock_fence where name like ?", PREFIX + "%");
	}

	boolean hasFirst() {
		return has(FIRST);
	}

	boolean hasLast() {
		return has(END - 1);
	}

	private boolean has(int number) {
		return !this.database.queryForList("select name from lock_fence where name = ?", PREFIX + number).isEmpty();
	}

}
