package io.quorumlock.spring.autoconfigure.redis;

import java.util.List;
import java.util.concurrent.Executor;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.boot.MovedType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;

/**
 * Takes the Redis server from a connection factory that the application defines in code,
 * without properties. Otherwise, the library would look for Redis on {@code localhost}.
 */
record FactoryConnectionDetails(LockConnectionDetails.Node node) implements LockConnectionDetails {

	private static final Logger logger = Loggers.get(FactoryConnectionDetails.class);

	private static final Node DEFAULT = Node.of("localhost", Node.DEFAULT_PORT);

	/**
	 * Returns the details from the properties, unless they are just the default address
	 * and the application's connection factory names another server that the library can
	 * use.
	 * @param executor runs the requests to the servers of the factory
	 * @throws InvalidLockPropertyException if the factory connects to Sentinel or to a
	 * Redis Cluster
	 */
	static LockConnectionDetails choose(LockConnectionDetails details, ObjectProvider<RedisConnectionFactory> factories,
			boolean allowFailover, Executor executor) {
		if (!isDefault(details.getNodes().get(0)) || details.areStartedForApplication()
				|| factories.stream().findAny().isEmpty()) {
			return details;
		}
		RedisConnectionFactory bean = factories.getIfUnique();
		ApplicationFactory factory = ApplicationFactory.ifReadable(bean);
		if (factory != null && factory.discoversServers()) {
			String reason = "the RedisConnectionFactory of the application connects to several servers";
			String remedy = "List the servers for locks in 'lock.nodes', or configure Redis under 'spring.data.redis'";
			// Earlier versions start with such a proxy, because they cannot read it
			if (!AopUtils.isJdkDynamicProxy(bean)) {
				throw InvalidLockPropertyException.notSet("lock.nodes", reason, remedy);
			}
			warnOfDefault(reason, remedy);
			return details;
		}
		Node node = (factory != null) ? factory.node() : null;
		if (factory == null || node == null) {
			if (factories.stream().noneMatch(RedissonServerCheck::covers)) {
				warnOfDefault("the library cannot tell which host and port the application's RedisConnectionFactory "
						+ "connects to", "Set 'lock.nodes' to the server that all instances share");
			}
			return details;
		}
		if (!node.others().isEmpty() && !allowFailover) {
			warnOfDefault(
					"the application's RedisConnectionFactory lists a primary with replicas, and a failover to a "
							+ "replica can lose locks",
					"Set 'lock.allow-failover=true' to accept this risk and use these servers, or list independent "
							+ "Redis servers in 'lock.nodes'");
			return details;
		}
		if (isDefault(node)) {
			return details;
		}
		String refusal = wasFollowedBefore(bean) ? null
				: FactoryServerCheck.findRefusal(factory, allowFailover, executor);
		if (refusal != null) {
			warnOfDefault(
					"the library cannot use " + node.name() + ", the server of the application's "
							+ "RedisConnectionFactory (" + refusal + ")",
					"Before you correct that, set 'lock.nodes=redis://localhost:6379' on all instances, or stop them "
							+ "all. Otherwise, an instance that starts later takes its locks on the corrected "
							+ "server, and does not exclude the running ones");
			return details;
		}
		return new FactoryConnectionDetails(node);
	}

	/**
	 * Returns whether earlier versions have kept the locks on the server of the factory.
	 * Instances may hold locks there, so no instance may turn to {@code localhost}.
	 */
	private static boolean wasFollowedBefore(@Nullable Object bean) {
		return bean != null
				&& MovedType.get(bean, "getStandaloneConfiguration") instanceof RedisStandaloneConfiguration server
				&& !DEFAULT.name().equals(server.getHostName() + ":" + server.getPort());
	}

	private static boolean isDefault(Node node) {
		return node.name().equals(DEFAULT.name()) && node.others().isEmpty();
	}

	private static void warnOfDefault(String reason, String remedy) {
		logger.warn("Locks are on {}, because {}. If each machine has its own Redis there, instances on different "
				+ "machines do not exclude each other. {}", DEFAULT, reason, remedy);
	}

	@Override
	public List<Node> getNodes() {
		return List.of(this.node);
	}

}
