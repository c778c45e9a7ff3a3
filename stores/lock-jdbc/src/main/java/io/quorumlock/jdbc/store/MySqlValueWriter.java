package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedValue;

/**
 * Writes the saved values of a name in one statement of MySQL or MariaDB, which edits the
 * lines that {@link ListColumnCodec#savedValues} describes. The statement is only a
 * shortcut. Once the server has refused it, this connection reads and writes the row
 * instead. MySQL refuses it with {@code NO_BACKSLASH_ESCAPES}, for example, because its
 * driver then sends line breaks as binary strings.
 */
final class MySqlValueWriter {

	/**
	 * The most values in one statement, because each number needs a statement of its own.
	 */
	private static final int MAX_VALUES = 8;

	/**
	 * Puts the new lines in front of the lines of all other keys. A long column is left
	 * to the rules, because MySQL limits the work for a regular expression. Line breaks
	 * are parameters, because the meaning of a backslash depends on the SQL mode.
	 */
	private static final String SAVE = """
			update lock_name l set l.version = l.version + 1, l.kept_until = greatest(l.kept_until, NOW + ?),
				l.texts = concat(LINES, if(l.texts is null, space(0), regexp_replace(concat(?, l.texts), ?, space(0))))
			where l.name = ? and l.lease = ? and coalesce(length(l.texts), 0) < 60000 and IS_OWNED
			""";

	/**
	 * Compares the token and the revision of the last line of a key. A line with zeros is
	 * put in front, in case there is no other.
	 */
	private static final String IS_NEWER = """
			and (cast(substring_index(REST, ' ', 1) as signed),
				cast(substring_index(substring_index(REST, ' ', 2), ' ', -1) as signed)) < (?, ?)
			""".replace("REST", "substring_index(concat_ws(?, ?, l.texts), ?, -1)");

	/**
	 * Before version 8.0.17, MySQL returns the result of a replacement in another
	 * character set.
	 */
	private static final Pattern EARLY_MYSQL = Pattern.compile("8\\.0\\.(\\d|1[0-6])\\b");

	private final SqlRunner runner;

	private final List<String> bySize;

	private boolean refused;

	MySqlValueWriter(SqlRunner runner, LeaseStatements sql) {
		this.runner = runner;
		this.bySize = IntStream.rangeClosed(1, MAX_VALUES)
			.mapToObj((size) -> SAVE
				.replace("LINES", String.join(", ", Collections.nCopies(size, "?, NOW + cast(? as signed), ?")))
				.replace("NOW", runner.dialect.clockMicros() + " div 1000")
				.replace("IS_OWNED", sql.isOwnedByAsker) + IS_NEWER.repeat(size))
			.toList();
	}

	/** See {@link LeaseTables#save}. */
	boolean save(ValueSaves saves, LeaseTables.Asker asker) throws SQLException {
		if (this.refused || saves.savedValues().size() > MAX_VALUES
				|| EARLY_MYSQL.matcher(this.runner.connection.getMetaData().getDatabaseProductVersion()).lookingAt()) {
			return false;
		}
		List<Object> values = new ArrayList<>();
		List<Object> comparisons = new ArrayList<>();
		List<String> keys = new ArrayList<>();
		values.add(saves.savedValues().stream().mapToLong(Operation.SaveValue::retentionMillis).max().orElseThrow());
		for (Operation.SaveValue each : saves.savedValues()) {
			SavedValue value = each.value();
			String key = ListColumnCodec.field(each.key(), this.runner.connection);
			String start = "\n" + key + " ";
			Collections.addAll(values,
					(keys.isEmpty() ? key + " " : start) + value.token() + " " + value.revision() + " ",
					each.retentionMillis(), " " + ListColumnCodec.field(value.value(), this.runner.connection));
			Collections.addAll(comparisons, "\n", start + "0 0 ", start, "\n", start + "0 0 ", start, value.token(),
					value.revision());
			keys.add(Pattern.quote(key));
		}
		Collections.addAll(values, "\n", "(?-i)\\n(?:" + String.join("|", keys) + ")[ ][^\\n]*+",
				this.runner.column(saves.name()), saves.lease(), asker.session().reveal(), asker.connection());
		values.addAll(comparisons);
		return tryUpdate(this.bySize.get(keys.size() - 1), values.toArray());
	}

	private boolean tryUpdate(String statement, Object[] values) throws SQLException {
		try {
			return this.runner.prepare(statement, values).executeUpdate() > 0;
		}
		catch (SQLException ex) {
			if (SqlRunner.isTransient(ex)) {
				throw ex;
			}
			this.refused = true;
			return false;
		}
	}

}
