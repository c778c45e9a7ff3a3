package io.quorumlock.mongodb.store;

import java.util.Map;
import java.util.Set;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Tells the errors of MongoDB that pass from those that last. The codes are listed at
 * https://www.mongodb.com/docs/manual/reference/error-codes/.
 */
final class MongoErrorCodes {

	static final int DUPLICATE_KEY = 11000;

	static final NodeProblem NO_PRIMARY = NodeProblem
		.unreachable("the replica set has no primary that can be reached; an election may be under way, "
				+ "or a majority of the members may be down. If that lasts, start a majority of the members, and "
				+ "check that this machine can reach the primary under its name in the replica set");

	/**
	 * MaxTimeMSExpired, WriteConcernTimeout, ReadConcernMajorityNotAvailableYet,
	 * LinearizableReadConcernError and ExceededTimeLimit.
	 */
	private static final Set<Integer> UNCONFIRMED = Set.of(50, 64, 134, 187, 262);

	/** ShutdownInProgress and InterruptedAtShutdown. */
	private static final Set<Integer> STOPPING = Set.of(91, 11600);

	/** The codes of a server that has ceased to be the primary. */
	private static final Set<Integer> STEPPED_DOWN = Set.of(189, 10107, 11602, 13435, 13436);

	/** The codes of a router that cannot reach a shard or a config server. */
	private static final Set<Integer> NO_SHARD = Set.of(6, 7, 70, 83, 89, 133, 202, 9001);

	/** The codes of a request that met a drop, a move or another passing operation. */
	private static final Set<Integer> DISTURBED = Set.of(26, 43, 46, 112, 117, 136, 175, 237, 249, 319, 365, 11601,
			13388);

	private static final String OTHER_NAME = "; set lock.mongodb.collection to another name";

	private static final String UNSUPPORTED = "the server lacks a feature that locks need; "
			+ "keep the locks in MongoDB itself or in another store";

	/** What the lasting errors mean, and what to change. */
	private static final Map<Integer, String> REMEDIES = Map.ofEntries(Map.entry(59, UNSUPPORTED),
			Map.entry(115, UNSUPPORTED), Map.entry(238, UNSUPPORTED),
			Map.entry(121, "the collection has a validator that rejects the documents of locks" + OTHER_NAME),
			Map.entry(DUPLICATE_KEY, "the collection has a unique index that locks cannot satisfy" + OTHER_NAME),
			Map.entry(148, "majority reads are disabled; start the members with enableMajorityReadConcern"),
			Map.entry(371, "an administrator has blocked all writes; lift the block with setUserWriteBlockMode"),
			Map.entry(13297,
					"a database with the same name in another case exists; correct the URI or lock.mongodb.database"),
			Map.entry(14031, "the disk of the server is full; free some space"));

	private MongoErrorCodes() {
	}

	/**
	 * Explains an error that is not about logins or rights.
	 * @param name the server's name for the code, if it has sent one
	 */
	static NodeProblem problem(int code, @Nullable String name) {
		if (UNCONFIRMED.contains(code)) {
			return NodeProblem.silent("a majority of the replica set did not confirm a request in time; "
					+ "check that the secondaries are running and keep up. An arbiter confirms nothing");
		}
		if (STOPPING.contains(code)) {
			return NodeProblem.unreachable("MongoDB is stopping");
		}
		if (STEPPED_DOWN.contains(code)) {
			return NO_PRIMARY;
		}
		String error = "error " + code + ((name != null && name.matches("\\w+")) ? " (" + name + ")" : "");
		if (NO_SHARD.contains(code)) {
			return NodeProblem.unreachable("the router cannot reach a shard or a config server, and reports " + error
					+ "; if that lasts, check the shards");
		}
		if (DISTURBED.contains(code)) {
			return NodeProblem.unreachable("another operation in MongoDB has interrupted a request with " + error
					+ "; if that lasts, check whether a collection or a database is being moved");
		}
		return new NodeProblem(Kind.REFUSED, "MongoDB answered with " + error + ": "
				+ REMEDIES.getOrDefault(code, "look up the cause in the log of the server"));
	}

}
