package io.quorumlock.spring.autoconfigure.redis;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.quorumlock.log.Loggers;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.redis.client.RedisNodes;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.redis.LockConnectionDetails.Node;
import io.quorumlock.spring.autoconfigure.store.StoreChoice;
import io.quorumlock.spring.autoconfigure.store.StoreConnector;
import io.quorumlock.spring.autoconfigure.store.StoreContext;
import io.quorumlock.spring.autoconfigure.store.StoreReason;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Connects to the Redis servers of a store. They connect before any other store, because
 * the event loop of their client is also the engine's thread. The nodes own their threads
 * and clients. These are not beans, because a bean for client resources or an executor
 * would replace the one that Spring Boot creates for the application.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class RedisStoreConnector implements StoreConnector {

	private static final Logger logger = Loggers.get(RedisStoreConnector.class);

	/**
	 * The first token of an identity service may take longer than an attempt to connect.
	 */
	private static final Duration FIRST_TOKEN_TIMEOUT = Duration.ofSeconds(30);

	private final LockConnectionDetails details;

	private final List<Node> servers;

	private final RedisLockProperties properties;

	private final LockSettings settings;

	private final @Nullable NodeCredentials credentials;

	private final ClientSettings client;

	RedisStoreConnector(LockConnectionDetails details, RedisLockProperties properties, LockSettings settings,
			@Nullable NodeCredentials credentials, ClientSettings client) {
		this.details = details;
		this.servers = details.getNodes();
		this.properties = properties;
		this.settings = settings;
		this.credentials = credentials;
		this.client = client;
	}

	/** Returns whether the details describe the server of Spring Data Redis. */
	static boolean isOfApplication(LockConnectionDetails details) {
		return details instanceof DataRedisLockConnectionDetails || details instanceof FactoryConnectionDetails;
	}

	@Override
	public Connection connect(StoreContext context) {
		if (failover() != null) {
			logger.info("lock.allow-failover is set. {}. Fencing and waiting for replicas with lock.replicas reduce "
					+ "the risk", failover());
		}
		RedisNodes nodes = connectNodes(context.guardSettings());
		context.runOn(nodes.timers(), nodes.guard());
		// Unlike those of other stores, the names of the nodes do not tell the product
		boolean hasSentinel = this.servers.stream().anyMatch((node) -> node.sentinel() != null);
		return new Connection(nodes.all(), hasSentinel ? ". Store: Redis with Sentinel" : ". Store: Redis",
				nodes::close);
	}

	/**
	 * Returns whether the search for other stores must leave out a connection factory. It
	 * would find only this store there, and would call the credentials provider on its
	 * own thread, where a lookup of a bean can deadlock with the starting thread.
	 */
	boolean replacesSearchOf(Object factory) {
		return isOfApplication(this.details) && ApplicationFactory.hasProviderFor(factory, this.servers.get(0));
	}

	@Override
	public void prepare() {
		Waits.atMost(FIRST_TOKEN_TIMEOUT, CompletableFuture
			.allOf(providers().map(ApplicationCredentials::prefetch).toArray(CompletableFuture<?>[]::new)));
	}

	/** Returns the providers of the application's client that the first attempt asks. */
	private Stream<ApplicationCredentials> providers() {
		boolean hasOwnLogin = this.credentials != null || this.servers.stream().anyMatch(NodeAddress::hasPassword);
		return Stream.concat(Stream.ofNullable(this.client.sentinelCredentials()),
				Stream.ofNullable(hasOwnLogin ? null : this.client.credentials()));
	}

	private RedisNodes connectNodes(NodeSetGuardSettings guard) {
		try {
			return RedisNodes.connect(
					this.servers.stream().map((node) -> NodeAddress.of(node, this.credentials, this.client)).toList(),
					nodeSettings(this.properties, this.settings), guard, this.client.resolver());
		}
		finally {
			providers().forEach(ApplicationCredentials::discardPrefetched);
		}
	}

	static RedisNodeSettings nodeSettings(RedisLockProperties properties, LockSettings settings) {
		RedisNodeSettings usual = RedisNodeSettings.defaults();
		return InvalidLockPropertyException.asProperty("lock.",
				() -> usual.withPatience(usual.handshakeTimeout(), settings.silence(usual.silence()))
					.withNodeTimeout(settings.nodeTimeout())
					.withMaxClockSkew(settings.maxClockSkew())
					.withFailover(properties.allowFailover(), properties.replicas())
					.withParts(properties.parts())
					.withRollCall(settings.usesRollCall()));
	}

	@Override
	public int votes() {
		return this.servers.size();
	}

	/**
	 * Connection details take precedence over {@code lock.nodes}, and may come from a
	 * parent context, which the choice does not see.
	 */
	@Override
	public StoreReason reason(StoreChoice choice) {
		if (isOfApplication(this.details)) {
			return StoreReason.REDIS;
		}
		return (this.details instanceof PropertiesLockConnectionDetails) ? StoreReason.LISTED
				: StoreReason.CONNECTION_DETAILS;
	}

	@Override
	public NodeSetGuardSettings guardSettings(RegisteredLockManager member, boolean refuses) {
		String format = LeaseScript.format(nodeSettings(this.properties, this.settings).parts());
		return NodeSetGuardSettings.of(member, format, 1, refuses);
	}

	@Override
	public boolean isStartedForApplication() {
		return this.details.areStartedForApplication();
	}

	@Override
	public @Nullable String failover() {
		if (!this.properties.allowFailover()) {
			return null;
		}
		return (this.properties.replicas() > 0)
				? "A failover loses no lock if the new primary is one of the " + this.properties.replicas()
						+ " replicas that have confirmed it"
				: "A failover can lose locks, so that two instances hold the same one for a while";
	}

}
