package io.quorumlock.jdbc.fence;

import java.sql.SQLException;
import java.util.List;

/**
 * The pages of a fence table on PostgreSQL, each of which is a range of blocks. Pages in
 * the order of the names would read and write a random block for each row. A row that
 * moves behind the sweep, as in a {@code vacuum full}, is left to the next sweep.
 */
final class BlockRangeFencePages implements FencePages {

	/** Half a megabyte, or about 5,000 rows. */
	private static final int BLOCKS = 64;

	private static final int FIRST_VERSION_WITH_RANGES = 14;

	private static final String RANGE = "ctid >= cast(format('(%s,0)', ?) as tid) "
			+ "and ctid < cast(format('(%s,0)', ?) as tid)";

	/** Lists each place in the blocks. A row takes at least 28 bytes. */
	private static final String LIST = "ctid = any(array(select cast(format('(%s,%s)', b, i) as tid) "
			+ "from generate_series(?, ? - 1) b, "
			+ "generate_series(1, cast(current_setting('block_size') as int) / 28) i))";

	/** A partitioned table has no blocks of its own. */
	private static final String SIZE = "select greatest(pg_relation_size(t), "
			+ "(select max(pg_relation_size(relid)) from pg_partition_tree(t))) "
			+ "/ cast(current_setting('block_size') as int) from (select cast(cast(? as text) as regclass) as t) r";

	@Override
	public boolean delete(SweptTable table, long page) throws SQLException {
		long end = page * BLOCKS;
		String old = " and " + table.isOld();
		String blocks = (table.majorVersion() >= FIRST_VERSION_WITH_RANGES) ? RANGE : LIST;
		return table
			.query("with gone as (delete from lock_fence where ctid = any(array(select ctid from lock_fence where "
					+ blocks + old + " for update skip locked))" + old + ") " + SIZE,
					List.of(end - BLOCKS, end, table.name()), (row) -> row.getLong(1))
			.get(0) > end;
	}

}
