package io.quorumlock.redis.client;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.RedisClient;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.quorumlock.redis.RedisAddress;
import io.quorumlock.redis.connection.MappingClient;
import io.quorumlock.redis.connection.MappingClient.Mapping;
import io.quorumlock.redis.connection.SentinelLookupClient;
import io.quorumlock.redis.server.RedisNodeSettings;
import org.jspecify.annotations.Nullable;

/**
 * Configures the Lettuce client of a node so that it never reconnects or repeats a
 * command by itself.
 */
final class NodeOptions {

	private NodeOptions() {
	}

	static RedisClient client(RedisAddress address, RedisNodeSettings settings, LockEventLoop loop,
			@Nullable Mapping mapping) {
		RedisClient client = (mapping != null)
				? new MappingClient(loop.clientResources(), mapping, settings.handshakeTimeout(), loop.timers())
				: new SentinelLookupClient(loop.clientResources(), loop.timers());
		client.setOptions(apply(ClientOptions.builder())
			.socketOptions(SocketOptions.builder().connectTimeout(settings.handshakeTimeout()).build())
			.sslOptions(address.sslOptions())
			.build());
		return client;
	}

	static ClientOptions.Builder apply(ClientOptions.Builder builder) {
		// After a reconnect, Lettuce would repeat unanswered commands. If an acquire was
		// repeated long after its release, the grant would have no owner.
		builder.autoReconnect(false);
		builder.disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS);
		ignoreRequestsToMove(builder);
		// The engine already has a timeout for each batch
		builder.timeoutOptions(TimeoutOptions.builder().timeoutCommands(false).build());
		builder.publishOnScheduler(false);
		return builder;
	}

	/**
	 * Disables maintenance notifications, with which a server asks its clients to move to
	 * another address. A client that followed them would hold commands back and send them
	 * later. Lettuce 6, which Spring Boot 4.0 uses, does not have this feature.
	 */
	private static void ignoreRequestsToMove(ClientOptions.Builder builder) {
		try {
			builder.maintNotificationsConfig(MaintNotificationsConfig.disabled());
		}
		catch (NoClassDefFoundError ex) {
			// This version of Lettuce has no maintenance notifications
		}
	}

}
