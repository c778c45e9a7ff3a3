package io.quorumlock.redis.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.quorumlock.node.LeaseNode;
import io.quorumlock.testing.PushContract;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * The contract on a real server, of the oldest version that is supported.
 */
class LettuceLeaseNodePushContractTests extends PushContract {

	private final RedisServer server = RedisServer.shared();

	private List<NodeFixture> fixtures;

	@BeforeEach
	void connect() {
		this.fixtures = List.of(new NodeFixture(this.server.uri()).connected(),
				new NodeFixture(this.server.uri()).connected());
	}

	@AfterEach
	void close() {
		this.fixtures.forEach(NodeFixture::close);
		this.server.close();
	}

	@Override
	protected void on(int client, Consumer<LeaseNode> action) {
		NodeFixture fixture = this.fixtures.get(client);
		CompletableFuture.runAsync(() -> action.accept(fixture.node), fixture.loop.timers()::execute)

			.join();
	}

	@Override
	protected void await(String what, BooleanSupplier condition) {
		Await.until(what, condition);
	}

	@Override
	protected void disconnect() {
		this.server.execute("CLIENT KILL TYPE pubsub");
	}

}
