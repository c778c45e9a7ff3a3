package io.quorumlock.redis.connection;

import java.util.function.BiConsumer;

import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.StatefulRedisConnectionImpl;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;

/** Static helpers for Lettuce's connections to servers and to Sentinels. */
final class LettuceConnections {

	private LettuceConnections() {
	}

	static void onDisconnect(StatefulRedisPubSubConnection<String, String> connection, Runnable listener) {
		connection.addListener(new RedisConnectionStateListener() {
			@Override
			public void onRedisDisconnected(RedisChannelHandler<?, ?> ignored) {
				listener.run();
			}
		});
	}

	/** Passes the channel and the text of each message to a listener. */
	static void onMessage(StatefulRedisPubSubConnection<String, String> connection,
			BiConsumer<String, String> listener) {
		connection.addListener(new RedisPubSubAdapter<>() {
			@Override
			public void message(String channel, String message) {
				listener.accept(channel, message);
			}
		});
	}

	/** Returns whether a connection can run commands while it is subscribed. */
	static boolean hasPushes(StatefulRedisPubSubConnection<String, String> connection) {
		return connection instanceof StatefulRedisConnectionImpl<?, ?> known
				&& known.getConnectionState().getNegotiatedProtocolVersion() == ProtocolVersion.RESP3;
	}

	/** A lost connection has to be closed too, or the client would keep it forever. */
	@SuppressWarnings("FutureReturnValueIgnored")
	static void close(StatefulRedisPubSubConnection<String, String> connection) {
		if (!(connection instanceof RedisChannelHandler<?, ?> handler && handler.isClosed())) {
			connection.closeAsync();
		}
	}

}
