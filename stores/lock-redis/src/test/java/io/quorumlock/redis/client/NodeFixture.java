package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.protocol.ProtocolVersion;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;
import io.quorumlock.redis.RedisAddress;
import io.quorumlock.redis.connection.LettuceLeaseNode;
import io.quorumlock.redis.registry.ServerIdentityTracker;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testkit.Await;

/**
 * A node with all that it needs on the client's side. Its timeouts expire only when the
 * test advances them.
 */
final class NodeFixture implements AutoCloseable {

	final LockEventLoop loop = TestLoop.newEventLoop();

	final ControlledTimeouts timeouts = new ControlledTimeouts(this.loop.timers());

	final RedisClient client;

	final LettuceLeaseNode node;

	NodeFixture(String uri) {
		this(RedisURI.create(uri));
	}

	NodeFixture(RedisURI uri) {
		this(uri, PatientNodes.settings());
	}

	NodeFixture(RedisURI uri, RedisNodeSettings settings) {
		this("node-1", uri, settings, new ServerIdentityTracker());
	}

	NodeFixture(String name, RedisURI uri, ServerIdentityTracker servers) {
		this(name, uri, PatientNodes.settings(), servers);
	}

	private NodeFixture(String name, RedisURI uri, RedisNodeSettings settings, ServerIdentityTracker servers) {
		this.client = NodeOptions.client(RedisAddress.of(name, uri), PatientNodes.settings(), this.loop, null);
		this.node = new LettuceLeaseNode(name, List.of(uri), LeaseScript.KEY, this.client, settings, servers,
				this.timeouts);
	}

	NodeFixture speaking(ProtocolVersion version) {
		this.client.setOptions(NodeOptions.apply(this.client.getOptions().mutate().protocolVersion(version)).build());
		return this;
	}

	NodeFixture connected() {
		this.node.start();
		Await.until("the node is connected", this.node::connected);
		letVote();
		return this;
	}

	/** The test knows that nothing was forgotten, or does not care. */
	void letVote() {
		answers(new Operation.QueryStatus(0));
	}

	CompletableFuture<BatchResult> submit(Operation... operations) {
		CompletableFuture<BatchResult> result = new CompletableFuture<>();
		this.loop.timers().execute(() -> this.node.submit(List.of(operations), result::complete));
		return result;
	}

	BatchResult run(Operation... operations) {
		return submit(operations).join();
	}

	List<Answer> answers(Operation... operations) {
		return ((BatchResult.Answered) run(operations)).answers();
	}

	/** Waits until the thread of the node has run the tasks that are queued. */
	void awaitQueuedTasks() {
		this.timeouts.advance(Duration.ZERO);
	}

	@Override
	public void close() {
		this.node.close();
		this.client.shutdown(0, 1, TimeUnit.SECONDS);
		this.loop.close();
	}

}
