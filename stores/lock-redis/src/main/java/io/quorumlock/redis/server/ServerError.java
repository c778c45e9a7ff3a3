package io.quorumlock.redis.server;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;

/**
 * Translates the errors of a Redis server into short reasons for users. The server's own
 * message is never shown, because it may repeat what was sent.
 */
public final class ServerError {

	/** The reason that is reported when a former master refuses writes. */
	public static final String REPLICA = "refused: READONLY, the server is a replica";

	private static final Pattern CODE = Pattern.compile("^([A-Z]{2,20})\\b");

	private static final Pattern FORBIDDEN = Pattern.compile("run the '([A-Za-z|]{1,30})' command");

	private static final Pattern UNKNOWN = Pattern.compile("unknown command [`']([A-Za-z]{1,30})[`']");

	private ServerError() {
	}

	/** Returns the problem that an error message of the server describes. */
	public static NodeProblem read(String message) {
		Matcher forbidden = FORBIDDEN.matcher(message);
		if (forbidden.find()) {
			return forbidden("may not run " + forbidden.group(1).toUpperCase(Locale.ROOT).replace('|', ' '));
		}
		if (message.contains("executing the script")) {
			return of("NOPERM");
		}
		Matcher unknown = UNKNOWN.matcher(message);
		if (unknown.find()) {
			return new NodeProblem(Kind.REFUSED, "refused: the server does not know the command "
					+ unknown.group(1).toUpperCase(Locale.ROOT) + ", which may have been renamed or disabled");
		}
		if (message.contains("Lua scripting support disabled")) {
			return new NodeProblem(Kind.REFUSED,
					"refused: the server runs no scripts, which locks need; start Garnet with --lua");
		}
		if (message.contains("DB index is out of range") || message.contains("SELECT is not allowed")) {
			return new NodeProblem(Kind.REFUSED,
					"refused: the server has no database with this number; use 0, or raise 'databases' on the server");
		}
		if (message.contains("max number of clients")) {
			return new NodeProblem(Kind.REFUSED, "refused: the server has reached its maxclients limit");
		}
		Matcher code = CODE.matcher(message);
		return code.find() ? of(code.group(1)) : new NodeProblem(Kind.OTHER, "refused by the server");
	}

	private static NodeProblem forbidden(String what) {
		return new NodeProblem(Kind.PERMISSION, "refused: NOPERM, the user " + what);
	}

	/**
	 * Returns the problem for an error code, which is the first word of an error message.
	 */
	static NodeProblem of(String code) {
		return switch (code) {
			case "WRONGPASS" -> new NodeProblem(Kind.CREDENTIALS, "refused: WRONGPASS, user name or password is wrong");
			case "NOAUTH" -> new NodeProblem(Kind.CREDENTIALS, "refused: NOAUTH, the server requires a password");
			case "NOPERM" -> forbidden("lacks permissions on the keys lock:*");
			case "MISCONF" -> new NodeProblem(Kind.REFUSED,
					"refused: MISCONF, the server refuses writes, as it cannot save its data; check its disk");
			case "NOREPLICAS" -> new NodeProblem(Kind.REFUSED,
					"refused: NOREPLICAS, the server has fewer replicas than its min-replicas-to-write");
			case "OOM" ->
				new NodeProblem(Kind.REFUSED, "refused: OOM, the server's memory is full; raise its maxmemory");
			case "MOVED", "ASK", "TRYAGAIN", "CLUSTERDOWN" -> new NodeProblem(Kind.CLUSTER,
					"refused: " + code + ", the Redis Cluster is moving the locks to another server, or is down");
			case "DENIED" -> new NodeProblem(Kind.REFUSED,
					"refused: DENIED, the server is in protected mode and serves only its own machine; give it a "
							+ "password");
			case "READONLY" -> new NodeProblem(Kind.REPLICA, REPLICA);
			default -> new NodeProblem(Kind.OTHER, "refused: " + code);
		};
	}

}
