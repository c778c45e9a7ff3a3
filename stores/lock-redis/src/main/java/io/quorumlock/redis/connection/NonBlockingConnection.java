package io.quorumlock.redis.connection;

import java.time.Duration;

import io.lettuce.core.RedisChannelWriter;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.pubsub.PubSubEndpoint;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnectionImpl;
import io.lettuce.core.pubsub.api.sync.RedisPubSubCommands;
import org.jspecify.annotations.Nullable;

/**
 * A Lettuce connection without the blocking commands, which the engine never uses. Its
 * method {@code sync()} returns {@code null}. Lettuce would build a proxy with hundreds
 * of methods for them, which is the largest part of the first connection's cost.
 */
final class NonBlockingConnection<K, V> extends StatefulRedisPubSubConnectionImpl<K, V> {

	NonBlockingConnection(PubSubEndpoint<K, V> endpoint, RedisChannelWriter writer, RedisCodec<K, V> codec,
			Duration timeout) {
		super(endpoint, writer, codec, timeout);
	}

	@Override
	protected @Nullable RedisPubSubCommands<K, V> newRedisSyncCommandsImpl() {
		return null;
	}

}
