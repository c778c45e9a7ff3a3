package io.quorumlock.redis.registry;

import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * A connection to a server on which instances register their node sets. Used on the
 * engine's thread only.
 */
public interface ServerConnection {

	/**
	 * Runs a script. The returned stage completes with its answer on the engine's thread.
	 */
	CompletionStage<List<Object>> evaluate(String script, String[] keys, String... arguments);

	/** Like {@link #evaluate}, for a script that the server has in its cache. */
	CompletionStage<List<Object>> evaluateCached(String digest, String[] keys, String... arguments);

	/** Removes a field of a hash, without waiting for an answer. */
	void remove(String key, String field);

	/** Returns whether this connection takes part in the roll call. */
	boolean usesRollCall();

	/** Ends the connection later on if its address has moved to another server. */
	default void lookUpAgain() {
	}

	/** Ends the connection, because the server must not be used. */
	void end(String reason);

	/**
	 * Registers a callback that runs once when the connection ends, for whatever reason.
	 */
	void onEnd(Runnable callback);

}
