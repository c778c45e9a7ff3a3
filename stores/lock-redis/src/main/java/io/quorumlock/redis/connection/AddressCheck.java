package io.quorumlock.redis.connection;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.lettuce.core.RedisClient;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorumlock.redis.script.ServerInfo;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Ends a node's connection if the node's address has moved to another server. An open
 * connection stays with its server, so this class asks through a second connection which
 * server is behind the address now. That also works behind a proxy. Used on the engine's
 * thread only.
 */
final class AddressCheck {

	/** The shortest time between two checks, and between connecting and a check. */
	private static final Duration PAUSE = Duration.ofSeconds(3);

	/**
	 * The checks after a change of the server. The address may have come from an outdated
	 * cache, and if it did on all instances, they have no rival to tell them.
	 */
	private static final int FOLLOW_UPS = 12;

	private static final Duration FOLLOW_UP_PAUSE = Duration.ofSeconds(10);

	private static final String UNKNOWN = "";

	private final LoginResolver login;

	private final RedisClient client;

	private final Timers thread;

	private final Supplier<List<AddressCheck>> listed;

	private @Nullable NodeConnection connection;

	private boolean isPaused;

	private boolean isChecking;

	private Timers.@Nullable Timer followUp;

	/**
	 * Creates the check of one node.
	 * @param listed supplies the checks of the other nodes of the quorum
	 */
	AddressCheck(LoginResolver login, RedisClient client, Timers thread, Supplier<List<AddressCheck>> listed) {
		this.login = login;
		this.client = client;
		this.thread = thread;
		this.listed = listed;
	}

	/** Begins to watch a connection to an independent server. */
	void watch(NodeConnection next, boolean isAnotherServer) {
		stop();
		this.connection = next;
		next.checkAddressWith(this);
		pause();
		if (isAnotherServer) {
			followUp(FOLLOW_UPS);
		}
	}

	/** Stops watching the connection. */
	void stop() {
		this.connection = null;
		if (this.followUp != null) {
			this.followUp.cancel();
			this.followUp = null;
		}
	}

	private void followUp(int left) {
		this.followUp = (left == 0) ? null : this.thread.schedule(FOLLOW_UP_PAUSE.toNanos(), () -> {
			followUp(left - 1);
			run();
		});
	}

	private void pause() {
		if (!this.isPaused) {
			this.isPaused = true;
			this.thread.schedule(PAUSE.toNanos(), () -> this.isPaused = false);
		}
	}

	/** Checks the address, unless that has just been done. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void run() {
		NodeConnection current = this.connection;
		if (current == null || this.isPaused || this.isChecking) {
			return;
		}
		this.isChecking = true;
		findServer()
			.thenCompose((found) -> (found.equals(UNKNOWN) || found.equals(current.run()))
					? CompletableFuture.completedFuture(true) : isListedElsewhere(current.run()))
			.whenComplete((stays, failure) -> {
				this.isChecking = false;
				pause();
				if (failure == null && !stays && current == this.connection) {
					current.end("its address now leads to another server");
				}
			});
	}

	/**
	 * Finds out whether the address of another node leads to a server. Two nodes have
	 * then exchanged their servers, and leaving this one would only lose its votes.
	 */
	private CompletionStage<Boolean> isListedElsewhere(String run) {
		CompletionStage<Boolean> isListed = CompletableFuture.completedFuture(false);
		for (AddressCheck other : this.listed.get()) {
			isListed = isListed.thenCombine(other.findServer(), (before, found) -> before || found.equals(run));
		}
		return isListed;
	}

	/** Returns the run id of the primary behind the address, or {@link #UNKNOWN}. */
	private CompletionStage<String> findServer() {
		return CompletableFuture.completedFuture(this.login)
			.thenCompose((resolver) -> resolver.prepareListed(this.client))
			.thenCompose((uri) -> this.thread.bring(this.client.connectPubSubAsync(StringCodec.UTF8, uri)))
			.thenCompose(this::askForRun)
			.exceptionally((failure) -> UNKNOWN);
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private CompletionStage<String> askForRun(StatefulRedisPubSubConnection<String, String> opened) {
		Timers.Timer timeout = this.thread.schedule(this.login.limit().toNanos(),
				() -> LettuceConnections.close(opened));
		return this.thread.bring(opened.async().info()).whenComplete((info, failure) -> {
			timeout.cancel();
			LettuceConnections.close(opened);
		}).thenApply((info) -> {
			Map<String, String> server = ServerInfo.parse(info).values();
			// After a failover, the address may still lead to the former primary
			return "master".equals(server.get("role")) ? server.getOrDefault("run_id", UNKNOWN) : UNKNOWN;
		});
	}

}
