package io.quorumlock.jdbc.store;

import java.io.Serial;
import java.sql.SQLException;

/**
 * Thrown if an instance cannot tell which schema contains the tables that the other
 * instances use.
 */
public class AmbiguousTablesException extends SQLException {

	@Serial
	private static final long serialVersionUID = 1L;

	/**
	 * Creates an exception.
	 * @param message the reason and the remedy, which are logged and so must not contain
	 * secrets
	 */
	public AmbiguousTablesException(String message) {
		super(message, "3F000");
	}

}
