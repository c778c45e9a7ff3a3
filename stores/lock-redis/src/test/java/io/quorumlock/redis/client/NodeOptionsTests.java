package io.quorumlock.redis.client;

import io.lettuce.core.RedisURI;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class NodeOptionsTests {

	@Test
	void connectionWorksWithoutBuildingTheBlockingCommands() {
		try (RedisServer server = RedisServer.shared();
				NodeFixture fixture = new NodeFixture(server.uri());
				StatefulRedisPubSubConnection<String, String> connection = fixture.client
					.connectPubSub(RedisURI.create(server.uri()))) {
			assertThat(connection.async().ping().toCompletableFuture().join()).isEqualTo("PONG");
			assertThat(connection.sync()).isNull();
		}
	}

}
