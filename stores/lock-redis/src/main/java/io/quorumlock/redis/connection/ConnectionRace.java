package io.quorumlock.redis.connection;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;

import io.lettuce.core.RedisClient;
import io.quorumlock.redis.connection.Opening.Opened;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Lets further connections compete with an attempt to connect that may hang. Until a
 * login is accepted, the first connection wins. During the handshake, both connections
 * get a ping, the new one after its login. The old one is replaced only if it loses in
 * spite of that lead. That happens only once, because a handshake sends the script, and a
 * slow network might otherwise never finish that. Used on the engine's thread only.
 */
final class ConnectionRace {

	private final LoginResolver login;

	private final RedisClient client;

	private final Timers thread;

	private final BiPredicate<NodeConnection, Opened> replace;

	private final Opening first;

	private boolean hasReplaced;

	/**
	 * Begins an attempt to connect.
	 * @param replace gives a handshake up for a new connection, or returns {@code false}
	 * if that is no longer needed
	 */
	ConnectionRace(LoginResolver login, RedisClient client, Timers thread,
			BiPredicate<NodeConnection, Opened> replace) {
		this.login = login;
		this.client = client;
		this.thread = thread;
		this.replace = replace;
		this.first = new Opening(login, client, thread);
	}

	/** Returns the opening with which the attempt has begun. */
	Opening first() {
		return this.first;
	}

	/**
	 * Opens a further connection, unless the attempt is over.
	 * @param candidate the connection that is in its handshake, if any
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	void tryBeside(@Nullable NodeConnection candidate) {
		if (candidate == null) {
			this.first.tryBeside();
		}
		else if (!this.hasReplaced) {
			CompletableFuture<String> ping = candidate.ping().toCompletableFuture();
			new Opening(this.login, this.client, this.thread).outcome()
				.thenAccept((rival) -> compare(candidate, ping, rival));
		}
	}

	/** The ping of the candidate ends with its handshake's timeout at the latest. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void compare(NodeConnection candidate, CompletableFuture<String> ping, Opened rival) {
		CompletableFuture<String> rivalPing = this.thread.bring(rival.connection().async().ping())
			.toCompletableFuture();
		CompletableFuture.anyOf(ping, rivalPing).whenComplete((pong, failure) -> {
			if (!ping.isDone() && rival.connection().isOpen() && this.replace.test(candidate, rival)) {
				this.hasReplaced = true;
			}
			else {
				LettuceConnections.close(rival.connection());
			}
		});
	}

}
