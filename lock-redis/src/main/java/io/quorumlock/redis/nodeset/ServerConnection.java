package io.quorumlock.redis.nodeset;

import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * A connection to a server on which instances register their node sets. Used on the
 * engine's thread only.
 */
public interface ServerConnection {

	/** Runs a script, and completes with its answer on the engine's thread. */
	CompletionStage<List<Object>> evaluate(String script, String[] keys, String... arguments);

	/** Removes a field of a hash, without waiting for an answer. */
	void remove(String key, String field);

	/** Ends the connection, as the server must not be used. */
	void end(String reason);

	/** Calls back once when the connection ends, whatever the reason. */
	void onEnd(Runnable callback);

}
