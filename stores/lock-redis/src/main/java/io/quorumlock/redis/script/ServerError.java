package io.quorumlock.redis.script;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.connection.ServerErrorSanitizer;

/**
 * Translates the errors of a Redis server into short reasons for users. A message of the
 * server is shown only up to its first quotation, which may repeat what was sent.
 */
public final class ServerError {

	/** The reason that is reported when a former master refuses writes. */
	public static final String REPLICA = "refused: READONLY, the server is a replica; connect to a primary server";

	/** The reason that is reported when a Sentinel does not monitor the master. */
	public static final String UNKNOWN_MASTER = "refused: the Sentinel knows no master of this name; correct "
			+ "spring.data.redis.sentinel.master";

	/** What to do about a key that locks need, and that contains other data. */
	public static final String FOREIGN_KEY_REMEDY = "delete it if no other application uses it, or choose another "
			+ "database with spring.data.redis.database or in lock.nodes";

	private static final NodeProblem BUSY = new NodeProblem(Kind.OTHER,
			"refused: BUSY, the server is occupied by a long script; wait for its end, or stop it with SCRIPT KILL");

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
			return new NodeProblem(Kind.REFUSED,
					"refused: the server does not know the command " + unknown.group(1).toUpperCase(Locale.ROOT)
							+ ", which may have been renamed or disabled; enable it on the server");
		}
		if (message.contains("Lua scripting support disabled")) {
			return new NodeProblem(Kind.REFUSED,
					"refused: the server runs no scripts, which locks need; start Garnet with --lua and "
							+ "--lua-transaction-mode");
		}
		if (message.contains("DB index is out of range") || message.contains("SELECT is not allowed")) {
			return new NodeProblem(Kind.REFUSED,
					"refused: the server has no database with this number; use 0, or raise 'databases' on the server");
		}
		if (message.contains("max number of clients")) {
			return new NodeProblem(Kind.REFUSED,
					"refused: the server has reached its maxclients limit; raise that limit");
		}
		if (isForeignKey(message)) {
			return of("WRONGTYPE");
		}
		if (message.contains("without any password configured")) {
			return new NodeProblem(Kind.CREDENTIALS,
					"refused: the server has no password; remove it from the settings");
		}
		if (message.contains("No such master with that name")) {
			return new NodeProblem(Kind.REFUSED, UNKNOWN_MASTER);
		}
		Matcher code = CODE.matcher(message);
		if (!code.find()) {
			return new NodeProblem(Kind.OTHER, "refused by the server");
		}
		NodeProblem known = of(code.group(1));
		if (known.kind() != Kind.OTHER || known.equals(BUSY)) {
			return known;
		}
		// Other codes may pass by themselves
		return new NodeProblem(code.group(1).equals("ERR") ? Kind.REFUSED : Kind.OTHER,
				"refused: " + ServerErrorSanitizer.of(message.split("['`\"]", 2)[0]));
	}

	/**
	 * Returns whether an error is about the command itself, and not about the state of
	 * the server, such as a full disk.
	 */
	public static boolean forbidsCommand(String message) {
		return message.startsWith("NOPERM") || message.startsWith("ERR");
	}

	/** Returns whether an error says that a key contains data that is not ours. */
	public static boolean isForeignKey(String message) {
		return message.contains("WRONGTYPE");
	}

	private static NodeProblem forbidden(String what) {
		return new NodeProblem(Kind.PERMISSION, "refused: NOPERM, the user " + what + "; grant that in its ACL");
	}

	/**
	 * Returns the problem for an error code, which is the first word of an error message.
	 */
	static NodeProblem of(String code) {
		return switch (code) {
			case "WRONGPASS" -> new NodeProblem(Kind.CREDENTIALS,
					"refused: WRONGPASS, user name or password is wrong; correct the credentials");
			case "NOAUTH" -> new NodeProblem(Kind.CREDENTIALS,
					"refused: NOAUTH, the server requires a password; set the credentials");
			case "NOPERM" -> forbidden("lacks permissions on the keys lock:*");
			case "MISCONF" -> new NodeProblem(Kind.REFUSED,
					"refused: MISCONF, the server refuses writes, as it cannot save its data; check its disk");
			case "NOREPLICAS" -> new NodeProblem(Kind.REFUSED,
					"refused: NOREPLICAS, the server has fewer replicas than its min-replicas-to-write; repair the "
							+ "missing replicas");
			case "OOM" ->
				new NodeProblem(Kind.REFUSED, "refused: OOM, the server's memory is full; raise its maxmemory");
			case "MOVED", "ASK", "TRYAGAIN",
					"CLUSTERDOWN" ->
				new NodeProblem(Kind.CLUSTER,
						"refused: " + code
								+ ", the Redis Cluster is moving the locks to another server, or is down; wait "
								+ "until the move has ended, or repair the cluster");
			case "DENIED" -> new NodeProblem(Kind.REFUSED,
					"refused: DENIED, the server is in protected mode and serves only its own machine; give it a "
							+ "password");
			case "WRONGTYPE" -> new NodeProblem(Kind.REFUSED,
					"refused: WRONGTYPE, a key that begins with lock:{ contains other data; " + FOREIGN_KEY_REMEDY);
			case "BUSY" -> BUSY;
			case "LOADING" -> NodeProblem.unreachable("the server is starting, and still loads its data");
			case "READONLY" -> new NodeProblem(Kind.REPLICA, REPLICA);
			default -> new NodeProblem(Kind.OTHER, "refused: " + code);
		};
	}

}
