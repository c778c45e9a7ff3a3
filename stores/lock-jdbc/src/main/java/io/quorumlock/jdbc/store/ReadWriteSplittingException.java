package io.quorumlock.jdbc.store;

import java.io.Serial;
import java.sql.SQLException;

/**
 * Thrown if one server answers the queries of a connection and another one runs its
 * changes. The connection cannot be used for locks, because a replica's view of the
 * tables is always that of a store that may have forgotten grants.
 */
public final class ReadWriteSplittingException extends SQLException {

	@Serial
	private static final long serialVersionUID = 1L;

	ReadWriteSplittingException() {
		super("queries reach another server than writes do, as with read/write splitting. Let the proxy send all "
				+ "statements of this user to the primary server, or set 'lock.jdbc.url' to that server "
				+ "and 'lock.fence-transactions' to true");
	}

}
