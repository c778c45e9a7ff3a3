package io.quorumlock.redis.connection;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

import io.quorumlock.redis.connection.Opening.Opened;
import org.jspecify.annotations.Nullable;

/**
 * Lets further connections compete with an attempt to connect that may hang. Until a
 * login is accepted, the first connection wins. During the handshake, a new connection
 * wins if its login is accepted before the other one has answered a ping. That happens
 * only once, because a handshake sends the script, and a slow network might otherwise
 * never finish that. Used on the engine's thread only.
 */
final class ConnectionRace {

	private final Supplier<Opening> openings;

	private final BiPredicate<NodeConnection, Opened> replace;

	private final Opening first;

	private boolean hasReplaced;

	/**
	 * Begins an attempt to connect.
	 * @param replace gives a handshake up for a new connection, or returns {@code false}
	 * if that is no longer needed
	 */
	ConnectionRace(Supplier<Opening> openings, BiPredicate<NodeConnection, Opened> replace) {
		this.openings = openings;
		this.replace = replace;
		this.first = openings.get();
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
			this.openings.get().outcome().thenAccept((opened) -> {
				if (!ping.isDone() && this.replace.test(candidate, opened)) {
					this.hasReplaced = true;
				}
				else {
					opened.connection().closeAsync();
				}
			});
		}
	}

}
