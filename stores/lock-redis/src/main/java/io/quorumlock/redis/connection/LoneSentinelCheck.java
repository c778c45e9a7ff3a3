package io.quorumlock.redis.connection;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.MapOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import io.quorumlock.log.Loggers;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Warns once if the only Sentinel that the application lists knows no other Sentinel. One
 * address alone is no reason to warn, because it may lead to several Sentinels, as a
 * Kubernetes service does.
 * <p>
 * The check has a short connection of its own, because a subscriber may ask nothing
 * without RESP3. Used on the engine's thread only.
 */
final class LoneSentinelCheck {

	private static final Logger logger = Loggers.get(LoneSentinelCheck.class);

	/** Sentinels that have just started greet each other every two seconds. */
	private static final Duration DISCOVERY = Duration.ofSeconds(10);

	private final RedisURI sentinel;

	private final String name;

	private final String primary;

	private final RedisClient client;

	private final CredentialsLookup credentials;

	private final Timers thread;

	private Timers.@Nullable Timer timer;

	private boolean closed;

	LoneSentinelCheck(RedisURI sentinel, String name, String primary, RedisClient client, CredentialsLookup credentials,
			Timers thread) {
		this.sentinel = sentinel;
		this.name = name;
		this.primary = primary;
		this.client = client;
		this.credentials = credentials;
		this.thread = thread;
	}

	/** Schedules the question. Only the first call has an effect. */
	void start() {
		if (this.timer == null) {
			this.timer = this.thread.schedule(DISCOVERY.toNanos(), this::ask);
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void ask() {
		CommandArgs<String, String> question = new CommandArgs<>(StringCodec.UTF8).add("master").addValue(this.primary);
		CompletableFuture.completedFuture(this.sentinel)
			.thenCompose(this.credentials::resolve)
			.thenCompose((uri) -> this.client.connectAsync(StringCodec.UTF8, uri.build()))
			.thenCompose((connection) -> connection.async()
				.dispatch(CommandType.SENTINEL, new MapOutput<>(StringCodec.UTF8), question)
				.whenComplete((state, failure) -> connection.closeAsync()))
			.whenComplete((state, failure) -> this.thread.later(() -> report(state)));
	}

	/**
	 * Logs the result.
	 * @param state what the Sentinel knows, or {@code null} if it has not answered, for
	 * example because its ACL forbids the question
	 */
	private void report(@Nullable Map<String, String> state) {
		if (this.closed) {
			return;
		}
		if (state != null && "0".equals(state.get("num-other-sentinels"))) {
			logger.warn("The Sentinel {} is the only one that monitors '{}'. Nothing fails over while it is down. "
					+ "After a failover, it can take minutes to demote the former primary, and two instances may "
					+ "hold the same lock meanwhile. Run at least three Sentinels, and list them in "
					+ "'spring.data.redis.sentinel.nodes'", this.name, this.primary);
		}
		else {
			logger.info(
					"This instance knows only the address {} for the Sentinels of '{}'. Unless that address "
							+ "leads to several Sentinels, list at least three in 'spring.data.redis.sentinel.nodes'",
					this.name, this.primary);
		}
	}

	void close() {
		this.closed = true;
		if (this.timer != null) {
			this.timer.cancel();
		}
	}

}
