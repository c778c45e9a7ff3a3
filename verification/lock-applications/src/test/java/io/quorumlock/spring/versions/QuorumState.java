package io.quorumlock.spring.versions;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.actuate.NodeSyncDescriptor;
import io.quorumlock.spring.versions.Store.Product;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;

/**
 * The {@link StoredState} of three Redis nodes, which have a mark since version 1.0-rc3.
 * The mark and the registrations name the nodes, so a record has placeholders for the
 * ports.
 */
final class QuorumState implements AutoCloseable {

	private static final int SIZE = 3;

	private static final String HASH = "lock:{0}:v1";

	private static final String NEXT_NODE = "-- The next node\n";

	private final RedisQuorum redis = RedisQuorum.shared(SIZE);

	static String resource(String release) {
		return "io/quorumlock/spring/versions/" + release + "/Redis-quorum.txt";
	}

	Store store() {
		return Store.redis(this.redis);
	}

	/** Lets each node vote, in an incarnation of its own. */
	void numberIncarnationsFrom(int first) {
		for (int i = 0; i < SIZE; i++) {
			String incarnation = Integer.toString(first + i);
			this.redis.server(i).letVoteWithRollCall();
			StoredState.onRedis(node(i),
					(node) -> node.hset(HASH, "node", node.hget(HASH, "node").replaceFirst("\\d+", incarnation)));
		}
	}

	/** Returns the mark of each node, or an empty string if it has none. */
	List<String> marks() {
		List<String> marks = new ArrayList<>();
		for (int i = 0; i < SIZE; i++) {
			StoredState.onRedis(node(i), (node) -> marks.add(Objects.toString(node.hget(HASH, "sync:shop"), "")));
		}
		return marks;
	}

	void awaitMark(int generation) {
		Await.sparinglyUntil("each node has the mark", this::marks,
				(marks) -> marks.stream().allMatch((mark) -> mark.startsWith("1 " + generation + " 2 set ")));
	}

	static void awaitSync(QuorumLockManager locks) {
		Await.sparinglyUntil("all nodes are in sync",
				() -> NodeSyncDescriptor.of(locks.health().toCompletableFuture().join(),
						locks.engine().monitor().syncStatus()),
				(nodes) -> nodes.values().stream().filter(NodeSyncDescriptor::inSync).count() == 3);
	}

	String record() {
		List<String> nodes = new ArrayList<>();
		for (int i = 0; i < SIZE; i++) {
			nodes.add(StoredState.recordKeys(node(i)));
		}
		String state = String.join(NEXT_NODE, nodes);
		for (int i = 0; i < SIZE; i++) {
			state = state.replaceAll("(127\\.0\\.0\\.1(?::|%3A))" + this.redis.server(i).port(), "$1" + placeholder(i));
		}
		return StoredState.dated(state);
	}

	void load(String recorded) {
		String state = StoredState.movedToThePresent(recorded);
		for (int i = 0; i < SIZE; i++) {
			state = state.replace(placeholder(i), Integer.toString(this.redis.server(i).port()));
		}
		String[] nodes = state.split(NEXT_NODE, -1);
		for (int i = 0; i < SIZE; i++) {
			StoredState.loadKeys(node(i), nodes[i]);
		}
	}

	private static String placeholder(int index) {
		return "<port " + (index + 1) + ">";
	}

	private Store node(int index) {
		RedisServer server = this.redis.server(index);
		return new Store(Product.REDIS, server.uri(), List.of(), server::close);
	}

	@Override
	public void close() {
		this.redis.close();
	}

}
