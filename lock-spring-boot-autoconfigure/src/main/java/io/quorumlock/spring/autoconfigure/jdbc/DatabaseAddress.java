package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shortens a JDBC URL for logs and health. The result contains only the host, the port
 * and the name of the database, because any other part may contain secrets.
 */
final class DatabaseAddress {

	private static final Pattern SERVER = Pattern.compile("jdbc:([a-z0-9:+-]+://)([^/?;#]*)(/[\\w.$-]*)?.*",
			Pattern.CASE_INSENSITIVE);

	private static final String HOST = "(?:[\\w.-]+|\\[[0-9a-f:.%]+])(?::\\d+)?";

	private static final Pattern HOSTS = Pattern.compile("(?:" + HOST + "(?:," + HOST + ")*)?",
			Pattern.CASE_INSENSITIVE);

	private static final Pattern LOCAL = Pattern.compile("jdbc:(postgresql:[\\w.$-]*|h2:[^;?]*).*",
			Pattern.CASE_INSENSITIVE);

	private DatabaseAddress() {
	}

	static String of(String url, String unknown) {
		Matcher local = LOCAL.matcher(url);
		if (local.matches() && (!local.group(1).endsWith(":") || !url.contains("//"))) {
			return local.group(1);
		}
		Matcher server = SERVER.matcher(url);
		if (!server.matches()) {
			return unknown;
		}
		String hosts = server.group(2).substring(server.group(2).lastIndexOf('@') + 1);
		return server.group(1).toLowerCase(Locale.ROOT) + (HOSTS.matcher(hosts).matches() ? hosts : "…")
				+ ((server.group(3) != null) ? server.group(3) : "");
	}

	/** Returns whether a URL names a database in the memory of this JVM. */
	static boolean isInMemory(String url) {
		return url.startsWith("jdbc:h2:mem:");
	}

}
