package io.quorumlock.redis.connection;

import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisCredentialsProvider;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorumlock.log.Loggers;
import io.quorumlock.time.Timers;
import org.slf4j.Logger;
import reactor.core.Disposable;

/**
 * Logs an open connection in with each token of a streaming provider, so that the server
 * need not end the connection. A failure needs no handling, because the previous login
 * stays valid until it expires, and the node then reconnects.
 */
final class LoginRenewal {

	private static final Logger logger = Loggers.get(LoginRenewal.class);

	private LoginRenewal() {
	}

	/** Follows the provider, if it streams, until the connection ends. */
	static void start(RedisCredentialsProvider provider, StatefulRedisPubSubConnection<String, String> connection,
			Timers thread) {
		if (!provider.supportsStreaming() || !connection.isOpen()) {
			return;
		}
		Disposable subscription = provider.credentials()
			.subscribe((token) -> thread.later(() -> logIn(connection, token)), (failure) -> logger
				.debug("The stream of Redis credentials has failed with {}", failure.getClass().getName()));
		LettuceConnections.onDisconnect(connection, subscription::dispose);
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private static void logIn(StatefulRedisPubSubConnection<String, String> connection, RedisCredentials token) {
		if (!connection.isOpen() || !token.hasPassword()) {
			return;
		}
		String password = new String(token.getPassword());
		if (token.hasUsername()) {
			connection.async().auth(token.getUsername(), password);
		}
		else {
			connection.async().auth(password);
		}
	}

}
