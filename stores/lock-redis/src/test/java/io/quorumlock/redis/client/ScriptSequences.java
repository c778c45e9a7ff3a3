package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

import io.lettuce.core.RedisURI;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;
import io.quorumlock.redis.script.BatchCodec;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testing.RandomSequence;
import io.quorumlock.testing.RandomSequencesContract;
import io.quorumlock.testing.SequenceNode;

/**
 * Plays random sequences on the script and on the node of the simulation. Many sequences
 * share a server, each under keys of its own.
 */
class ScriptSequences extends RandomSequencesContract {

	private static final String KEYS = LeaseScript.KEY + ":";

	private ScriptNode script;

	private StatefulRedisPubSubConnection<String, String> channels;

	private final Map<String, SeparateNode> nodes = new ConcurrentHashMap<>();

	void connect(RedisURI uri) {
		this.script = new ScriptNode(uri);
		this.channels = TestClient.connect(uri);
		this.channels.addListener(new RedisPubSubAdapter<>() {

			@Override
			public void message(String channel, String message) {
				String number = channel.substring(KEYS.length()).split(":", 2)[0];
				ScriptSequences.this.nodes.get(number).published(channel, message);
			}

		});
	}

	void disconnect() {
		this.channels.close();
		this.script.close();
	}

	@Override
	protected SequenceNode fresh(Duration maxClockSkew, Duration fenceRetention) {
		String number = Integer.toString(this.nodes.size() + 1);
		SeparateNode node = new SeparateNode(KEYS + number, maxClockSkew);
		this.nodes.put(number, node);
		return node;
	}

	@Override
	protected boolean keepsFences() {
		return true;
	}

	@Override
	protected void pass(Duration duration) {
		this.script.clock.advance(duration);
	}

	private final class SeparateNode implements SequenceNode {

		private static final int MAX_SKEW = 1;

		private static final int SWEPT_AFTER = 2;

		private static final String CHANNEL = ":channel:";

		private static final String END = "end of a phase";

		private final Queue<CompletableFuture<List<String>>> listeners = new ConcurrentLinkedQueue<>();

		private final List<String> heard = new ArrayList<>();

		private final BatchCodec codec = new BatchCodec(RedisNodeSettings.defaults(), "");

		private final String maxSkewMicros;

		private String key;

		private int run;

		private SeparateNode(String key, Duration maxClockSkew) {
			use(key);
			this.maxSkewMicros = Long.toString(maxClockSkew.toNanos() / 1000);
		}

		@Override
		public CompletionStage<BatchResult> submit(long connection, List<Operation> operations) {
			String[] arguments = this.codec.encode(connection, "run-" + this.run, operations);
			arguments[MAX_SKEW] = this.maxSkewMicros;
			// Tokens are far below the clock, and sweeping would raise the fence of all
			// names
			arguments[SWEPT_AFTER] = Long.toString(Long.MAX_VALUE);
			return ScriptSequences.this.script.submit(this.key, this.codec, arguments, operations);
		}

		// Who does not listen is granted nothing by a release
		private void use(String key) {
			this.key = key;
			ScriptSequences.this.channels.sync()
				.subscribe(Stream.concat(RandomSequence.channels(), Stream.of(END))
					.map((channel) -> key + CHANNEL + channel)
					.toArray(String[]::new));
		}

		private void published(String channel, String message) {
			String name = channel.substring(channel.indexOf(CHANNEL) + CHANNEL.length());
			if (name.equals(END)) {
				this.listeners.remove().complete(List.copyOf(this.heard));
				this.heard.clear();
			}
			else {
				this.heard.add(name + ": " + message);
			}
		}

		@Override
		@SuppressWarnings("FutureReturnValueIgnored")
		public CompletionStage<List<String>> heard() {
			CompletableFuture<List<String>> result = new CompletableFuture<>();
			this.listeners.add(result);
			ScriptSequences.this.script.redis().publish(this.key + CHANNEL + END, "");
			return result;
		}

		@Override
		public void restart() {
			this.run++;
		}

		@Override
		public void wipe() {
			use(this.key + ":wiped");
		}

	}

}
