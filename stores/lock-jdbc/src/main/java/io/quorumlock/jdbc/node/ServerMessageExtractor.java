package io.quorumlock.jdbc.node;

import java.sql.SQLException;
import java.util.regex.Pattern;

import io.quorumlock.node.connection.ServerErrorSanitizer;

/**
 * Finds the server's own message in a failure. A driver's own messages are never shown,
 * because they may repeat the URL with its password.
 */
final class ServerMessageExtractor {

	/** How the PostgreSQL driver begins a message of the server: with its severity. */
	private static final Pattern SEVERITY = Pattern.compile("\\p{Lu}+: ");

	/** What the drivers of MySQL and MariaDB add, and a quotation of the statement. */
	private static final Pattern ADDITIONS = Pattern
		.compile("^\\(conn=-?\\d+\\) |^.*message from server: \"| near '.*");

	private static final int MAX_CAUSES = 10;

	private ServerMessageExtractor() {
	}

	/** Returns the message in parentheses, or an empty string if the server has none. */
	static String of(SQLException failure) {
		SQLException origin = origin(failure);
		return isOfServer(origin) ? " ("
				+ ServerErrorSanitizer.of(ADDITIONS.matcher(String.valueOf(origin.getMessage())).replaceAll("")) + ")"
				: "";
	}

	/**
	 * Returns the server's error if a driver or a pool has wrapped it, and otherwise the
	 * failure itself.
	 */
	static SQLException origin(SQLException failure) {
		SQLException origin = failure;
		Throwable cause = failure.getCause();
		for (int i = 0; cause != null && i < MAX_CAUSES; i++, cause = cause.getCause()) {
			if (cause instanceof SQLException sql && isOfServer(sql)) {
				origin = sql;
			}
		}
		return origin;
	}

	/** MySQL and MariaDB leave the error codes from 2000 to 2999 to their clients. */
	private static boolean isOfServer(SQLException failure) {
		String type = failure.getClass().getName();
		if (type.startsWith("org.postgresql.")) {
			return SEVERITY.matcher(String.valueOf(failure.getMessage())).lookingAt();
		}
		int code = failure.getErrorCode();
		return (type.startsWith("java.sql.") || type.startsWith("com.mysql.") || type.startsWith("org.mariadb."))
				&& code >= 1000 && code < 10_000 && code / 1000 != 2;
	}

}
