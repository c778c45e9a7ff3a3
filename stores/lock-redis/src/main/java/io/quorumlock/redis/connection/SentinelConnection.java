package io.quorumlock.redis.connection;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.ValueListOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.redis.script.ServerError;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * One connection to a Sentinel, which reports each address that the Sentinel names for
 * the primary.
 * <p>
 * The Sentinel that leads a failover announces the promotion at once, but the switch only
 * after the other replicas have resynchronized, which can take minutes. The other
 * Sentinels announce only the switch, as soon as they learn of the promotion. A failover
 * that is aborted ends before either announcement.
 * <p>
 * The connection also keeps asking for the address, which every user of a Sentinel may
 * do. That makes up for a channel that the user may not hear and for an announcement that
 * came at a bad moment, and it reveals a Sentinel that has fallen silent. Used on the
 * engine's thread only.
 */
final class SentinelConnection {

	static final String SWITCH = "+switch-master";

	static final String PROMOTION = "+promoted-slave";

	/** The pause between two questions if a channel is missing. */
	private static final Duration SHORT_PAUSE = Duration.ofSeconds(1);

	/** The pause otherwise, which is well within the 15 seconds for a demotion. */
	private static final Duration LONG_PAUSE = Duration.ofSeconds(5);

	/** A refused subscription is tried again after at most this many questions. */
	private static final int MAX_QUESTIONS_BETWEEN_ATTEMPTS = 30;

	private final StatefulRedisPubSubConnection<String, String> connection;

	private final String primary;

	private final Pattern switched;

	private final Pattern promoted;

	private final Duration limit;

	private final Timers thread;

	private final Listener listener;

	/** Ends either the pause or the wait for an answer. */
	private Timers.@Nullable Timer timer;

	private boolean hearsSwitch;

	private boolean hearsPromotion;

	private long questions;

	/** The number of the question before which to subscribe again. */
	private long subscribeAt;

	private @Nullable String lastAddress;

	private boolean hasSeenChange;

	private boolean ended;

	/**
	 * Wraps a connection that was just opened.
	 * @param primary the name under which the Sentinel monitors the primary
	 * @param limit how long the Sentinel may take to answer
	 */
	SentinelConnection(StatefulRedisPubSubConnection<String, String> connection, String primary, Duration limit,
			Timers thread, Listener listener) {
		this.connection = connection;
		this.primary = primary;
		this.switched = Pattern.compile(Pattern.quote(primary) + " \\S+ \\d+ (\\S+) (\\d+)");
		this.promoted = Pattern.compile("slave \\S+ (\\S+) (\\d+) @ " + Pattern.quote(primary) + " \\S+ \\d+");
		this.limit = limit;
		this.thread = thread;
		this.listener = listener;
	}

	void start() {
		LettuceConnections.onDisconnect(this.connection,
				() -> this.thread.later(() -> end(NodeProblem.unreachable("connection lost"))));
		LettuceConnections.onMessage(this.connection,
				(channel, message) -> this.thread.later(() -> heard(channel, message)));
		check();
	}

	private void heard(String channel, String message) {
		boolean isSwitch = channel.equals(SWITCH);
		Matcher address = (isSwitch ? this.switched : this.promoted).matcher(message);
		if (address.matches()) {
			this.hasSeenChange = true;
			named(address.group(1) + ":" + address.group(2), isSwitch);
		}
	}

	private void named(String address, boolean isSwitch) {
		this.hasSeenChange |= this.lastAddress != null && !this.lastAddress.equals(address);
		this.lastAddress = address;
		if (!this.ended) {
			this.listener.named(new NamedPrimary(address, isSwitch, this.hasSeenChange));
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void check() {
		this.timer = this.thread.schedule(this.limit.toNanos(), () -> end(NodeProblem.silent("no answer in time")));
		subscribeIfDue().thenCompose((done) -> ask()).whenComplete((done, failure) -> {
			if (failure != null) {
				end(ConnectionFailure.problem(failure));
			}
			else if (!this.ended) {
				cancelTimer();
				this.timer = this.thread.schedule((this.hearsPromotion ? LONG_PAUSE : SHORT_PAUSE).toNanos(),
						this::check);
				this.listener.answered(this.hearsSwitch);
			}
		});
	}

	/**
	 * Subscribes to one channel at a time, because an ACL may allow only the first. Such
	 * an ACL is fine, so the second channel is not requested again.
	 */
	private CompletionStage<?> subscribeIfDue() {
		long question = this.questions++;
		if (this.hearsSwitch || question < this.subscribeAt) {
			return CompletableFuture.completedFuture(null);
		}
		this.subscribeAt = question + Math.min(question + 1, MAX_QUESTIONS_BETWEEN_ATTEMPTS);
		return subscribe(SWITCH).thenCompose((isAllowed) -> {
			this.hearsSwitch = isAllowed;
			return isAllowed ? subscribe(PROMOTION) : CompletableFuture.completedFuture(false);
		}).thenAccept((isAllowed) -> this.hearsPromotion = isAllowed);
	}

	/** Returns whether the Sentinel has allowed the subscription. */
	private CompletionStage<Boolean> subscribe(String channel) {
		return send(() -> this.connection.async().subscribe(channel)).thenApply((done) -> true)
			.exceptionallyCompose((failure) -> (failure.getCause() instanceof RedisCommandExecutionException)
					? CompletableFuture.completedFuture(false) : CompletableFuture.failedFuture(failure));
	}

	private CompletionStage<Void> ask() {
		if (this.hearsSwitch && !LettuceConnections.hasPushes(this.connection)) {
			// Without RESP3, a subscriber may ask nothing else
			return send(() -> this.connection.async().ping()).thenRun(() -> {
			});
		}
		CommandArgs<String, String> question = new CommandArgs<>(StringCodec.UTF8).add("get-master-addr-by-name")
			.addValue(this.primary);
		return send(() -> this.connection.async()
			.dispatch(CommandType.SENTINEL, new ValueListOutput<>(StringCodec.UTF8), question)).thenAccept(this::read);
	}

	private void read(List<String> answer) {
		if (answer.size() != 2) {
			throw new UnfitServerException(NodeProblem.Kind.REFUSED, ServerError.UNKNOWN_MASTER);
		}
		named(answer.get(0) + ":" + answer.get(1), false);
	}

	private <T> CompletionStage<T> send(Supplier<CompletionStage<T>> command) {
		try {
			return this.thread.bring(command.get());
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	private void end(NodeProblem reason) {
		if (!this.ended) {
			close();
			this.listener.lost(reason);
		}
	}

	void close() {
		this.ended = true;
		cancelTimer();
		LettuceConnections.close(this.connection);
	}

	private void cancelTimer() {
		if (this.timer != null) {
			this.timer.cancel();
			this.timer = null;
		}
	}

	/** Learns what happens on a connection, until it has ended. */
	interface Listener {

		void named(NamedPrimary primary);

		/** Called after each question that the Sentinel has answered. */
		void answered(boolean isSubscribed);

		/** Called once if the connection ends other than by being closed. */
		void lost(NodeProblem reason);

	}

}
