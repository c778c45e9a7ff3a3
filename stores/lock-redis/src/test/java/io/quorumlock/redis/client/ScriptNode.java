package io.quorumlock.redis.client;

import java.util.List;
import java.util.concurrent.CompletionStage;

import io.lettuce.core.RedisURI;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;
import io.quorumlock.redis.script.BatchCodec;
import io.quorumlock.redis.script.LeaseScript;

/**
 * The script on a server, with a clock that the test controls and without the client
 * around it. So a batch may claim any connection, and any run of the server.
 */
final class ScriptNode implements AutoCloseable {

	final ScriptClock clock = new ScriptClock();

	private final StatefulRedisConnection<String, String> connection;

	private final String digest;

	private int run;

	ScriptNode(RedisURI uri) {
		this.connection = TestClient.connect(uri);
		this.digest = this.connection.sync().scriptLoad(ScriptClock.SOURCE);
	}

	RedisAsyncCommands<String, String> redis() {
		return this.connection.async();
	}

	/** Lets later batches claim another run, as after a restart with all data. */
	void restart() {
		this.run++;
	}

	String[] encode(BatchCodec codec, long connection, List<Operation> operations) {
		return codec.encode(connection, "run-" + this.run, operations);
	}

	BatchResult submit(BatchCodec codec, long connection, List<Operation> operations) {
		return submit(LeaseScript.KEY, codec, encode(codec, connection, operations), operations).toCompletableFuture()
			.join();
	}

	CompletionStage<BatchResult> submit(String key, BatchCodec codec, String[] arguments, List<Operation> operations) {
		return redis()
			.<List<Object>>evalsha(this.digest, ScriptOutputType.MULTI, new String[] { key },
					this.clock.stamp(arguments))
			.thenApply((reply) -> codec.decode(operations, reply));
	}

	@Override
	public void close() {
		this.connection.close();
	}

}
