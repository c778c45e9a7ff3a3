package io.quorumlock.redis.client;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;

/**
 * The client with which tests look into a server or change it. All tests of a JVM share
 * its threads, and each test closes the connections that it opens.
 */
public final class TestClient {

	private static final RedisClient client = RedisClient.create();

	static {
		client.setOptions(ClientOptions.builder()
			.socketOptions(SocketOptions.builder().connectTimeout(TestTimeouts.LIMIT).build())
			.build());
	}

	private TestClient() {
	}

	/** Opens a connection as the default user. */
	public static StatefulRedisPubSubConnection<String, String> connect(RedisServer server) {
		return connect(RedisURI.create(server.uri()));
	}

	/** Opens a connection that can run commands and listen to channels. */
	public static StatefulRedisPubSubConnection<String, String> connect(RedisURI uri) {
		RedisURI patient = RedisURI.builder(uri).build();
		patient.setTimeout(TestTimeouts.LIMIT);
		return client.connectPubSub(patient);
	}

}
