package io.quorumlock.redis.connection;

import java.util.List;

import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorumlock.node.connection.Reconnect;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens to a Sentinel for the news that another server has become the primary. After an
 * orderly failover, the former primary keeps serving its connections for about ten
 * seconds, so they do not reveal the switch.
 * <p>
 * The news only lets an instance move sooner. The quarantine of the new primary allows
 * for instances that miss it. Used on the engine's thread only.
 */
final class SentinelWatch {

	private static final Logger logger = LoggerFactory.getLogger(SentinelWatch.class);

	private static final String CHANNEL = "+switch-master";

	private final List<RedisURI> sentinels;

	/** How the messages about this primary begin. */
	private final String prefix;

	private final RedisClient client;

	private final Timers thread;

	private final Reconnect reconnect;

	private final Runnable onSwitch;

	private @Nullable StatefulRedisPubSubConnection<String, String> connection;

	/** The index of the Sentinel to listen to. */
	private int place;

	private boolean closed;

	SentinelWatch(RedisURI uri, RedisClient client, RedisNodeSettings settings, Timers thread, Runnable onSwitch) {
		this.sentinels = uri.getSentinels()
			.stream()
			.map((sentinel) -> RedisURI.builder(sentinel)
				.withTimeout(settings.handshakeTimeout())
				.withLibraryName("")
				.withLibraryVersion("")
				.build())
			.toList();
		this.prefix = uri.getSentinelMasterId() + " ";
		this.client = client;
		this.thread = thread;
		this.reconnect = new Reconnect(thread, settings.reconnectPauses(), this::connect);
		this.onSwitch = onSwitch;
	}

	/** Starts to listen, if the address has Sentinels. */
	void start() {
		if (!this.sentinels.isEmpty()) {
			this.reconnect.now();
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void connect() {
		try {
			this.client.connectPubSubAsync(StringCodec.UTF8, this.sentinels.get(this.place))
				.whenComplete((connected, failure) -> this.thread.later(() -> attempted(connected, failure)));
		}
		catch (RuntimeException ex) {
			tryNext(ex);
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void attempted(@Nullable StatefulRedisPubSubConnection<String, String> connected,
			@Nullable Throwable failure) {
		if (connected == null) {
			tryNext(failure);
		}
		else if (this.closed) {
			connected.closeAsync();
		}
		else {
			subscribe(connected);
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void subscribe(StatefulRedisPubSubConnection<String, String> connected) {
		this.connection = connected;
		connected.addListener(new RedisConnectionStateListener() {

			@Override
			public void onRedisDisconnected(RedisChannelHandler<?, ?> ignored) {
				SentinelWatch.this.thread.later(() -> lost(connected, null));
			}

		});
		connected.addListener(new RedisPubSubAdapter<>() {

			@Override
			public void message(String channel, String message) {
				if (message.startsWith(SentinelWatch.this.prefix)) {
					SentinelWatch.this.thread.later(SentinelWatch.this.onSwitch);
				}
			}

		});
		connected.async()
			.subscribe(CHANNEL)
			.whenComplete((done, failure) -> this.thread
				.later((failure != null) ? () -> lost(connected, failure) : this.reconnect::succeeded));
	}

	private void lost(StatefulRedisPubSubConnection<String, String> former, @Nullable Throwable failure) {
		if (former == this.connection) {
			drop();
			tryNext(failure);
		}
	}

	private void tryNext(@Nullable Throwable failure) {
		if (!this.closed) {
			logger.debug("Cannot listen to a Sentinel for failovers: {}",
					(failure != null) ? ConnectionFailure.reason(failure) : "connection lost");
			this.place = (this.place + 1) % this.sentinels.size();
			this.reconnect.later();
		}
	}

	void close() {
		this.closed = true;
		this.reconnect.stop();
		drop();
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void drop() {
		StatefulRedisPubSubConnection<String, String> former = this.connection;
		this.connection = null;
		// A lost connection has to be closed too, or the client would keep it forever
		if (former != null && !(former instanceof RedisChannelHandler<?, ?> handler && handler.isClosed())) {
			former.closeAsync();
		}
	}

}
