package io.quorumlock.jdbc.store;

import io.quorumlock.node.NameRecord;

/**
 * The row of a name.
 *
 * @param version changes with each change of the row, and never comes back; zero if there
 * is no row
 */
public record NameRow(NameRecord record, long version) {

	/** A name without a row. */
	public static final NameRow UNKNOWN = new NameRow(NameRecord.UNKNOWN, 0);

}
