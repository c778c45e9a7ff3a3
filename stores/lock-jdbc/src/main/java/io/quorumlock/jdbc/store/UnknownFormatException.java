package io.quorumlock.jdbc.store;

import java.io.Serial;
import java.sql.SQLException;

/** Thrown if locks are kept in a format of another version. */
public final class UnknownFormatException extends SQLException {

	@Serial
	private static final long serialVersionUID = 1L;

	UnknownFormatException(String namespace, String instance, String format) {
		super((namespace.isEmpty() ? "the tables for locks are" : "instance " + instance + " keeps locks")
				+ " in format " + format + ", and this version knows only format " + InstanceRows.FORMAT + "; "
				+ (namespace.isEmpty() ? "use the version that has upgraded them"
						: "stop all instances of one version before you start the other"));
	}

}
