package io.quorumlock.jdbc.fence;

import java.sql.SQLException;

/**
 * Divides a fence table into the pages of a {@link FenceSweep}, in the order in which the
 * database stores the rows. An object serves one instance for one sweep.
 */
interface FencePages {

	/** The number of the first page. */
	long FIRST = 1;

	/**
	 * Deletes the old rows of a page. It skips the rows that are locked, and locks no row
	 * that was recently raised.
	 * @param page the page after that of the last call, or the same if that call has
	 * failed. The first call may name any page
	 * @return whether further pages follow
	 */
	boolean delete(SweptTable table, long page) throws SQLException;

}
