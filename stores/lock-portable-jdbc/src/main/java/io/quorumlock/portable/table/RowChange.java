package io.quorumlock.portable.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.quorumlock.store.LockStore.Write;
import io.quorumlock.time.Entropy;
import org.jspecify.annotations.Nullable;

/**
 * A conditional change of one row.
 *
 * @param former the version that the row must have, or {@code null} for an insert
 * @param next the new row, or {@code null} for a deletion
 */
record RowChange(String key, @Nullable Long former, @Nullable Row next) {

	/** The lowest number with 18 digits. */
	private static final long LOWEST_VERSION = 100_000_000_000_000_000L;

	private static final String IF_UNCHANGED = " where record_key = ? and record_stamp = ?";

	/** Gives a write a random version. A counter would repeat itself after a restore. */
	static RowChange of(Write write, Entropy entropy) {
		String expected = write.expectedVersion();
		String text = write.text();
		return new RowChange(write.key(), (expected != null) ? Long.valueOf(expected) : null,
				(text != null) ? Row.of(write.key(), randomVersion(entropy), text) : null);
	}

	private static long randomVersion(Entropy entropy) {
		long random = Long.parseLong(entropy.id().substring(0, 15), 16);
		// With 18 digits and an odd end, each version shows whether the column rounds it
		return (LOWEST_VERSION + random % (9 * LOWEST_VERSION)) | 1;
	}

	/** Returns the same change with another version for the new row. */
	RowChange withNewVersion(Entropy entropy) {
		return (this.next != null) ? new RowChange(this.key, this.former,
				new Row(this.key, randomVersion(entropy), this.next.head(), this.next.tail())) : this;
	}

	boolean isInsert() {
		return this.former == null;
	}

	/** Returns whether the change writes a row without a tail. */
	boolean isShort() {
		return this.next != null && this.next.tail() == null;
	}

	/** Returns the new version, which is empty for a deletion. */
	String nextVersion() {
		return (this.next != null) ? Long.toString(this.next.version()) : "";
	}

	/** Returns the statement in the SQL that every database accepts. */
	Sql plain(String table) {
		byte[] bytes = Row.bytes(this.key);
		if (this.next == null) {
			return new Sql("delete from " + table + IF_UNCHANGED, List.of(bytes, Objects.requireNonNull(this.former)));
		}
		List<Object> parameters = new ArrayList<>(List.of(this.next.version(), this.next.head()));
		// Drivers disagree on the type of a null parameter for a large text
		String tail = (this.next.tail() != null) ? "?" : "null";
		if (this.next.tail() != null) {
			parameters.add(this.next.tail());
		}
		parameters.add(bytes);
		if (this.former == null) {
			return new Sql(
					"insert into " + table + " (record_stamp, head, tail, record_key) values (?, ?, " + tail + ", ?)",
					parameters);
		}
		parameters.add(this.former);
		return new Sql("update " + table + " set record_stamp = ?, head = ?, tail = " + tail + IF_UNCHANGED,
				parameters);
	}

	/**
	 * Returns the insert of a short row that does nothing if the key exists. A database
	 * may refuse it, because it cannot tell the types of the selected parameters.
	 */
	Sql insertIfAbsent(String table) {
		Row row = Objects.requireNonNull(this.next);
		byte[] bytes = Row.bytes(this.key);
		return new Sql(
				"insert into " + table
						+ " (record_stamp, head, record_key) select ?, ?, ? from (select count(*) as n from " + table
						+ " where record_key = ?) present where n = 0",
				List.of(row.version(), row.head(), bytes, bytes));
	}

	/** A statement with its parameters. */
	record Sql(String text, List<?> parameters) {
	}

}
