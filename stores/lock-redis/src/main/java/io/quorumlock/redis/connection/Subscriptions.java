package io.quorumlock.redis.connection;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.pubsub.api.async.RedisPubSubAsyncCommands;
import io.quorumlock.log.Loggers;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.node.connection.ReconnectScheduler;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.redis.script.ServerError;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.time.LogThrottle;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Receives the messages that a Redis server publishes on the library's channels. With
 * RESP3, it shares the node's connection; otherwise, it opens its own. Messages are only
 * hints, so a lost connection is replaced without being reported. Used on the engine's
 * thread only.
 */
final class Subscriptions {

	private static final Logger logger = Loggers.get(Subscriptions.class);

	/**
	 * The interval between two pings, as a multiple of the time for which a connection
	 * may stay silent.
	 */
	private static final int SILENCES_PER_PING = 6;

	private static final String SUBSCRIBING = "subscribing to messages";

	private final LogThrottle bugs = new LogThrottle(logger);

	private final String node;

	private final String prefix;

	private final RedisClient client;

	private final LoginResolver login;

	private final Timers thread;

	private final ReconnectScheduler reconnect;

	private final DeadConnectionDetector detector;

	private final FailureLog failures;

	private final long pingNanos;

	private final Map<String, Consumer<String>> channels = new HashMap<>();

	/** The connection that is subscribed, or {@code null} if there is none. */
	private @Nullable StatefulRedisPubSubConnection<String, String> connection;

	/** The node's own connection, if it can also receive messages. */
	private @Nullable StatefulRedisPubSubConnection<String, String> shared;

	private Timers.@Nullable Timer ping;

	/** The run id of the server to which the node is connected. */
	private String server = "";

	/** Whether the node is connected, so that subscribing is worth trying. */
	private boolean allowed;

	private boolean connecting;

	/** Whether the server's refusal to subscribe has been logged. */
	private boolean refused;

	private boolean closed;

	Subscriptions(String node, String key, RedisClient client, LoginResolver login, RedisNodeSettings settings,
			Timers thread, FailureLog failures) {
		this.node = node;
		this.failures = failures;
		this.prefix = LeaseScript.channels(key);
		this.client = client;
		this.login = login;
		this.thread = thread;
		this.reconnect = new ReconnectScheduler(thread, settings.reconnectPauses(), this::connect);
		this.detector = new DeadConnectionDetector(thread, settings.silence(), this::silent);
		this.pingNanos = SILENCES_PER_PING * settings.silence().toNanos();
	}

	void add(String channel, Consumer<String> messages) {
		String full = this.prefix + channel;
		this.channels.put(full, messages);
		StatefulRedisPubSubConnection<String, String> current = this.connection;
		if (current != null) {
			send(current, (commands) -> commands.subscribe(full));
		}
		else {
			connect();
		}
	}

	/**
	 * Called when the node has connected. If the server has changed, the subscriptions
	 * move with it, because a server does not hand a released lock to an instance that is
	 * subscribed elsewhere, such as on the former master.
	 */
	void serverFound(String run, @Nullable StatefulRedisPubSubConnection<String, String> ofNode) {
		this.allowed = true;
		if (!run.equals(this.server) || ofNode != this.shared) {
			drop();
			this.server = run;
			this.shared = ofNode;
			if (ofNode != null) {
				addListeners(ofNode);
			}
		}
		if (this.connection != null) {
			// The node's connection was lost, so this connection may be dead too
			ping(this.connection);
		}
		connect();
	}

	/**
	 * Called when the node has lost its connection. No attempt to subscribe is made until
	 * the server answers again.
	 */
	void serverLost() {
		this.allowed = false;
	}

	void close() {
		this.closed = true;
		this.reconnect.stop();
		drop();
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void connect() {
		if (this.closed || !this.allowed || this.connecting || this.connection != null || this.channels.isEmpty()) {
			return;
		}
		if (this.shared != null) {
			begin(this.shared);
			return;
		}
		this.connecting = true;
		String wanted = this.server;
		try {
			this.login.prepare()
				.thenCompose((uri) -> this.client.connectPubSubAsync(StringCodec.UTF8, uri))
				.whenComplete((connected, failure) -> this.thread
					.runOrQueue(() -> this.failures.run(SUBSCRIBING, () -> connected(connected, wanted, failure))));
		}
		catch (RuntimeException ex) {
			connected(null, wanted, ex);
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void connected(@Nullable StatefulRedisPubSubConnection<String, String> connected, String wanted,
			@Nullable Throwable failure) {
		ConnectionFailure.logIfUnexpected(this.failures, SUBSCRIBING, failure);
		this.connecting = false;
		if (connected == null) {
			this.reconnect.later();
		}
		else if (this.closed || !wanted.equals(this.server)) {
			connected.closeAsync();
			connect();
		}
		else {
			addListeners(connected);
			begin(connected);
		}
	}

	private void addListeners(StatefulRedisPubSubConnection<String, String> connected) {
		LettuceConnections.onDisconnect(connected, () -> this.thread.runOrQueue(() -> lost(connected)));
		LettuceConnections.onMessage(connected,
				(channel, message) -> this.thread.runOrQueue(() -> deliver(channel, message)));
	}

	private void begin(StatefulRedisPubSubConnection<String, String> connected) {
		this.connection = connected;
		if (!connected.isOpen()) {
			// The connection was lost before the listener was added
			this.thread.later(() -> lost(connected));
		}
		schedulePing(connected);
		// Subscribes to one channel at a time, because the server confirms each channel,
		// while Lettuce expects one reply for each command
		this.channels.keySet().forEach((channel) -> send(connected, (commands) -> commands.subscribe(channel)));
	}

	private void deliver(String channel, String message) {
		Consumer<String> messages = this.channels.get(channel);
		if (this.closed || messages == null) {
			return;
		}
		try {
			messages.accept(message);
		}
		catch (RuntimeException ex) {
			// Logs the exception, because Lettuce would swallow it
			this.bugs.atError()
				.addKeyValue("node", this.node)
				.setCause(ex)
				.log("Handling a message from the Redis server '{}' failed. Please report this as a bug", this.node);
		}
	}

	/**
	 * Schedules regular pings, because a connection that only listens would never notice
	 * that it is dead.
	 */
	private void schedulePing(StatefulRedisPubSubConnection<String, String> connected) {
		this.ping = this.thread.schedule(this.pingNanos, () -> {
			schedulePing(connected);
			ping(connected);
		});
	}

	private void ping(StatefulRedisPubSubConnection<String, String> connected) {
		send(connected, (commands) -> commands.ping());
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void send(StatefulRedisPubSubConnection<String, String> connected,
			Function<RedisPubSubAsyncCommands<String, String>, RedisFuture<?>> command) {
		this.detector.sent();
		try {
			command.apply(connected.async())
				.whenComplete((ignored, failure) -> this.thread.later(() -> answered(connected, failure)));
		}
		catch (RuntimeException ex) {
			this.thread.later(() -> answered(connected, ex));
		}
	}

	private void answered(StatefulRedisPubSubConnection<String, String> connected, @Nullable Throwable failure) {
		if (connected != this.connection) {
			return;
		}
		if (failure == null) {
			this.detector.answered();
			this.reconnect.succeeded();
			this.refused = false;
			return;
		}
		ConnectionFailure.logIfUnexpected(this.failures, SUBSCRIBING, failure);
		if (failure instanceof RedisCommandExecutionException && !this.refused
				&& ServerError.forbidsCommand(String.valueOf(failure.getMessage()))) {
			this.refused = true;
			logger.atWarn()
				.addKeyValue("node", this.node)
				.log("The user on the Redis server '{}' may not subscribe to the channels {}*. Locks still work, but "
						+ "quick hand-over of locks and roles, transfer, forwarded commands and priorities need "
						+ "these channels. Allow them in the user's ACL", this.node, this.prefix);
		}
		lost(connected);
	}

	private void silent() {
		if (this.shared != null) {
			// Gives up the shared connection. The node reconnects and supplies a new one
			this.shared = null;
			this.allowed = false;
		}
		lost(this.connection);
	}

	private void lost(@Nullable StatefulRedisPubSubConnection<String, String> former) {
		if (former != null && former == this.connection) {
			drop();
			this.reconnect.later();
		}
	}

	private void drop() {
		this.detector.stop();
		if (this.ping != null) {
			this.ping.cancel();
			this.ping = null;
		}
		StatefulRedisPubSubConnection<String, String> former = this.connection;
		this.connection = null;
		if (former != null && former != this.shared) {
			LettuceConnections.close(former);
		}
	}

}
