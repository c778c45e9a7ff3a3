package io.quorumlock.jdbc.fence;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.PlainSql;
import org.jspecify.annotations.Nullable;

/**
 * The pages of a fence table on MySQL, MariaDB and H2, each of which is a range of names.
 * <p>
 * InnoDB locks every row that a locking statement looks at, and the gaps of a range. So a
 * plain query finds the old rows, a second query locks them by their names unless they
 * are locked, and a third statement deletes exactly those that it has got. The sweep thus
 * never waits for a row, which rules out deadlocks, and a replica that repeats the
 * statements deletes the same rows.
 * <p>
 * The number of a page does not tell where it begins. The instance that continues a sweep
 * learns that from the <em>bookmark</em>, a row whose name ends with the last name before
 * the page.
 */
final class NameRangeFencePages implements FencePages {

	/** How many rows a page has at most. */
	private static final int ROWS = 10_000;

	/** How many old rows a page has at most. */
	private static final int OLD_ROWS = 2500;

	/** How many names a statement has at most. */
	private static final int NAMES = 500;

	/** RDS Proxy pins a session after 16 KB, which also has to hold the other text. */
	private static final int UNPINNED_BYTES = 15_000;

	private static final String FURTHER_NAME = " union all select ?";

	private static final String BOOKMARK = "#cleanup after ";

	private static final int LONGEST_NAME = 700;

	/** The last name before the page, or {@code null} at the beginning of the table. */
	private @Nullable String after;

	/** The name of the bookmark, if the table has one. */
	private @Nullable String bookmark;

	private boolean hasBegun;

	/** The last names of the pages so far. A name that returns shows an endless sweep. */
	private final Set<String> pageEnds = new HashSet<>();

	@Override
	public boolean delete(SweptTable table, long page) throws SQLException {
		if (!this.hasBegun) {
			begin(table, page);
		}
		moveBookmark(table, this.after);
		List<String> last = names(table, "", List.of(), ROWS - 1, 1);
		List<String> old = names(table, (last.isEmpty() ? "" : " and name <= ?") + " and " + table.isOld(), last, 0,
				OLD_ROWS);
		if (!old.isEmpty()) {
			int size = table.avoidsPinning() ? namesThatFit(old) : NAMES;
			table.inTransaction(() -> {
				for (int i = 0; i < old.size(); i += size) {
					deleteUnlocked(table, old.subList(i, Math.min(old.size(), i + size)), size);
				}
			});
		}
		if (old.size() < OLD_ROWS && last.isEmpty()) {
			moveBookmark(table, null);
			return false;
		}
		String next = (old.size() < OLD_ROWS) ? last.get(0) : old.get(OLD_ROWS - 1);
		if (!this.pageEnds.add(next)) {
			throw new SQLException("The character set of the connection changes the names of locks", "22021");
		}
		this.after = next;
		return true;
	}

	private void begin(SweptTable table, long page) throws SQLException {
		this.bookmark = null;
		for (String found : table.query("select name from lock_fence where name like ? order by name",
				List.of(BOOKMARK + "%"), (row) -> row.getString(1))) {
			// An instance that was frozen may have left a second one
			moveBookmark(table, null);
			this.bookmark = found;
		}
		this.after = (page != FIRST && this.bookmark != null) ? this.bookmark.substring(BOOKMARK.length()) : null;
		this.hasBegun = true;
	}

	/** Lets the bookmark follow a name, or removes it. */
	private void moveBookmark(SweptTable table, @Nullable String name) throws SQLException {
		String former = this.bookmark;
		if (name == null) {
			if (former != null) {
				table.change("delete from lock_fence where name = ?", List.of(former));
			}
			this.bookmark = null;
			return;
		}
		String next = (BOOKMARK + name).substring(0, Math.min(LONGEST_NAME, BOOKMARK.length() + name.length()));
		if (former == null || (!former.equals(next)
				&& table.change("update lock_fence set name = ?, raised_at = current_timestamp where name = ?",
						List.of(next, former)) == 0)) {
			table.insert(next, 0);
		}
		this.bookmark = next;
	}

	/** Reads names from the beginning of the page on, without locking them. */
	private List<String> names(SweptTable table, String condition, List<String> values, int skipped, int most)
			throws SQLException {
		List<String> all = new ArrayList<>(values);
		if (this.after != null) {
			all.add(0, this.after);
		}
		String limit = (table.dialect() == Dialect.H2)
				? " offset " + skipped + " rows fetch first " + most + " rows only"
				: " limit " + most + " offset " + skipped;
		return table.query("select name from lock_fence where " + ((this.after != null) ? "name > ?" : "1 = 1")
				+ condition + " order by name" + limit, all, (row) -> row.getString(1));
	}

	/**
	 * Returns how many names a statement may have without pinning the session. Drivers
	 * put the names into its text. The result is a power of two, to keep the texts few.
	 */
	private static int namesThatFit(List<String> names) {
		int longest = names.stream().mapToInt(NameRangeFencePages::literalBytes).max().orElse(0);
		return Integer.highestOneBit(Math.min(NAMES, UNPINNED_BYTES / (FURTHER_NAME.length() + longest)));
	}

	private static int literalBytes(String name) {
		long escaped = name.chars().filter((each) -> each < ' ' || each == '\'' || each == '"' || each == '\\').count();
		return name.getBytes(StandardCharsets.UTF_8).length + (int) escaped + "''".length();
	}

	/**
	 * Looks up each name alone. For a list of names, InnoDB may scan and lock the whole
	 * table, even with an index hint. The empty query gives the names the collation of
	 * the column, without which the key could not be used.
	 */
	private static String joined(int size) {
		return " from (select name from lock_fence where 1 = 0" + FURTHER_NAME.repeat(size)
				+ ") n straight_join lock_fence f force index (primary) where f.name = n.name";
	}

	private static void deleteUnlocked(SweptTable table, List<String> names, int size) throws SQLException {
		boolean isH2 = table.dialect() == Dialect.H2;
		String named = isH2 ? " from lock_fence f where f.name in " + PlainSql.placeholders(size) : joined(size);
		// A token may have been raised since the names were read
		List<String> locked = table.query("select f.name" + named + " and " + table.isOld() + " for update skip locked",
				filled(names, size), (row) -> row.getString(1));
		if (!locked.isEmpty()) {
			table.change((isH2 ? "delete" : "delete f") + named, filled(locked, size));
		}
	}

	/** Adds nulls, so that the driver's cache sees only one text of a statement. */
	private static List<@Nullable String> filled(List<String> names, int size) {
		List<@Nullable String> all = new ArrayList<>(names);
		all.addAll(Collections.nCopies(size - names.size(), null));
		return all;
	}

}
