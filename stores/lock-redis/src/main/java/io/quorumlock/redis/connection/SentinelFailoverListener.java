package io.quorumlock.redis.connection;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.connection.ReconnectScheduler;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Listens to one Sentinel at a time for the news that another server has become the
 * primary. After an orderly failover, the former primary keeps serving its connections
 * until it is demoted, so they do not reveal the change.
 * <p>
 * If a {@link SentinelConnection} fails, the listener tries the next Sentinel. It pauses
 * after all have failed, and warns once if somebody has to act. Used on the engine's
 * thread only.
 */
final class SentinelFailoverListener implements SentinelConnection.Listener {

	private static final Logger logger = Loggers.get(SentinelFailoverListener.class);

	/** How much longer the pauses may grow than those for the primary. */
	private static final int PAUSE_FACTOR = 20;

	/** With the default pauses, these take about ten seconds, so a restart goes by. */
	private static final int QUIET_CYCLES = 8;

	private static final Set<Kind> REFUSED_LOGINS = EnumSet.of(Kind.CREDENTIALS, Kind.PERMISSION);

	private final List<RedisURI> sentinels;

	private final String primary;

	private final RedisClient client;

	private final RedisNodeSettings settings;

	private final Timers thread;

	private final ReconnectScheduler reconnect;

	private final Follower node;

	private final CredentialsLookup credentials;

	/** Exists if only one Sentinel is listed. */
	private final @Nullable LoneSentinelCheck loneCheck;

	/** The Sentinels that have failed since the last pause or answer, by their index. */
	private final Map<Integer, NodeProblem> problems = new LinkedHashMap<>();

	private @Nullable SentinelConnection connection;

	/** The index of the Sentinel to listen to. */
	private int place;

	/** How often all Sentinels have failed since the last answer. */
	private int failedCycles;

	/** The address to which the latest connection of the node has led. */
	private String current = "";

	/** The address that the node has left for the current address. */
	private String left = "";

	private final WarnOnce outageWarning = new WarnOnce(logger);

	private final WarnOnce channelWarning = new WarnOnce(logger);

	private boolean closed;

	SentinelFailoverListener(RedisURI uri, RedisClient client, RedisNodeSettings settings, Timers thread,
			Follower node) {
		this.sentinels = uri.getSentinels()
			.stream()
			.map((sentinel) -> RedisURI.builder(sentinel)
				.withTimeout(settings.handshakeTimeout())
				.withLibraryName("")
				.withLibraryVersion("")
				.build())
			.toList();
		this.primary = String.valueOf(uri.getSentinelMasterId());
		this.client = client;
		this.settings = settings;
		this.thread = thread;
		this.reconnect = new ReconnectScheduler(thread, ReconnectScheduler.pauses(settings.reconnectInitial(),
				settings.reconnectMax().multipliedBy(PAUSE_FACTOR)), this::connect);
		this.node = node;
		this.credentials = new CredentialsLookup(settings.handshakeTimeout(), thread);
		this.loneCheck = (this.sentinels.size() == 1)
				? new LoneSentinelCheck(this.sentinels.get(0), name(0), this.primary, client, this.credentials, thread)
				: null;
	}

	/** Starts to listen, if the address has Sentinels. */
	void start() {
		if (!this.sentinels.isEmpty()) {
			this.reconnect.now();
		}
	}

	/** Records the address of the server that the node uses from now on. */
	void connectedTo(@Nullable SocketAddress server) {
		String address = (server instanceof InetSocketAddress host) ? host.getHostString() + ":" + host.getPort() : "";
		if (!address.equals(this.current)) {
			if (!this.sentinels.isEmpty() && !this.current.isEmpty()) {
				logger.info("The lock store '{}' has failed over from {} to {}", this.primary, this.current, address);
			}
			this.left = this.current;
			this.current = address;
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void connect() {
		try {
			this.credentials.resolve(this.sentinels.get(this.place))
				.thenCompose((uri) -> this.client.connectPubSubAsync(StringCodec.UTF8, uri.build()))
				.whenComplete((connected, failure) -> this.thread.later(() -> attempted(connected, failure)));
		}
		catch (RuntimeException ex) {
			lost(ConnectionFailure.problem(ex));
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void attempted(@Nullable StatefulRedisPubSubConnection<String, String> connected,
			@Nullable Throwable failure) {
		if (connected == null) {
			lost((failure != null) ? ConnectionFailure.problem(failure) : NodeProblem.unreachable("connection lost"));
		}
		else if (this.closed) {
			connected.closeAsync();
		}
		else {
			SentinelConnection opened = new SentinelConnection(connected, this.primary, this.settings.silence(),
					this.thread, this);
			this.connection = opened;
			opened.start();
		}
	}

	@Override
	public void named(NamedPrimary named) {
		if (named.address().equals(this.left) && !named.isAfterChange()) {
			// This Sentinel lags behind the one that has led the node away from there
			return;
		}
		this.node.trust(this.place);
		if (!named.address().equals(this.current)) {
			this.node.follow(named);
		}
	}

	@Override
	public void answered(boolean isSubscribed) {
		if (this.outageWarning.hasWarned() || (this.channelWarning.hasWarned() && isSubscribed)) {
			logger.info("Watching the Sentinel {} for a failover of '{}'", name(this.place), this.primary);
		}
		if (isSubscribed) {
			this.channelWarning.reset();
		}
		else {
			this.channelWarning.atWarn()
				.log("The Sentinel {} does not let this instance subscribe, so the instance asks it every second "
						+ "whether '{}' has failed over, and learns of a failover later. Add '+subscribe &{} &{}' "
						+ "to the ACL of the user on every Sentinel. The instance needs no restart", name(this.place),
						this.primary, SentinelConnection.SWITCH, SentinelConnection.PROMOTION);
		}
		this.outageWarning.reset();
		this.problems.clear();
		this.failedCycles = 0;
		this.reconnect.succeeded();
		if (this.loneCheck != null) {
			this.loneCheck.start();
		}
	}

	@Override
	public void lost(NodeProblem reason) {
		this.connection = null;
		if (this.closed) {
			return;
		}
		logger.debug("Cannot listen to the Sentinel {} for a failover: {}", name(this.place), reason.reason());
		this.problems.put(this.place, reason);
		this.place = (this.place + 1) % this.sentinels.size();
		if (this.problems.size() < this.sentinels.size()) {
			this.reconnect.now();
			return;
		}
		this.failedCycles++;
		warnOfOutage();
		this.problems.clear();
		this.reconnect.later();
	}

	private void warnOfOutage() {
		boolean isRefused = this.problems.values().stream().anyMatch((each) -> REFUSED_LOGINS.contains(each.kind()));
		// A node without a connection has logged its own warning
		if (!this.node.isConnected() || !(isRefused || this.failedCycles > QUIET_CYCLES)) {
			return;
		}
		String reasons = this.problems.entrySet()
			.stream()
			.map((each) -> name(each.getKey()) + ": " + each.getValue().reason())
			.collect(Collectors.joining(". "));
		this.outageWarning.atWarn()
			.log("No Sentinel tells this instance the primary of '{}' ({}). Locks still work, but the instance can "
					+ "neither follow a failover nor reconnect, and after a failover two instances may hold the same "
					+ "lock. {}. The instance keeps trying", this.primary, reasons,
					isRefused
							? "Let the Sentinels accept the user and the password in 'spring.data.redis.sentinel', "
									+ "or correct those and restart the instance"
							: "Check that the Sentinels are running and reachable, and that they monitor this primary");
	}

	private String name(int index) {
		RedisURI sentinel = this.sentinels.get(index);
		return (sentinel.getSocket() != null) ? sentinel.getSocket() : sentinel.getHost() + ":" + sentinel.getPort();
	}

	void close() {
		this.closed = true;
		this.reconnect.stop();
		if (this.loneCheck != null) {
			this.loneCheck.close();
		}
		if (this.connection != null) {
			this.connection.close();
			this.connection = null;
		}
	}

	/** The node that follows the Sentinels. */
	interface Follower {

		boolean isConnected();

		/** Makes the Sentinel with this index the first to be asked for an address. */
		void trust(int sentinel);

		/** Called each time that a Sentinel names another server than the node's. */
		void follow(NamedPrimary primary);

	}

}
