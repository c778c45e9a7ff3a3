package io.quorumlock.spring.autoconfigure.redis;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.autoconfigure.redis.LockConnectionDetails.Node;
import io.quorumlock.spring.autoconfigure.store.UnusedStoreProbe;
import io.quorumlock.spring.boot.MovedType;
import org.slf4j.Logger;

import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Warns if the locks fall back to Spring Boot's default server, while Redisson's own
 * configuration names another one. The library does not follow that configuration,
 * because an upgrade would then move the locks of a running application.
 */
final class RedissonServerCheck {

	private static final Logger logger = Loggers.get(RedissonServerCheck.class);

	private static final String CLIENT = "org.redisson.api.RedissonClient";

	private static final String DEFAULT_SERVER = Node.of("localhost", Node.DEFAULT_PORT).name();

	private static final Pattern DEFAULT_ADDRESS = Pattern
		.compile("(?i)\\w+://(.*@)?(localhost|127\\.0\\.0\\.1|\\[::1]):" + Node.DEFAULT_PORT + "(/.*)?");

	private RedissonServerCheck() {
	}

	/** Returns whether a connection factory is Redisson's. */
	static boolean covers(Object factory) {
		return factory.getClass().getName().startsWith("org.redisson.");
	}

	/**
	 * Checks the server that the library has chosen without {@code lock.nodes}.
	 * @param factories the connection factories of the application
	 */
	static void check(LockConnectionDetails details, Stream<?> factories, ConfigurableListableBeanFactory beans,
			Environment environment) {
		Node node = details.getNodes().get(0);
		if (!node.name().equals(DEFAULT_SERVER) || !node.others().isEmpty() || details.areStartedForApplication()) {
			return;
		}
		// Redisson's factory ignores these properties if Redisson has its own settings
		boolean isNamed = environment.containsProperty("spring.data.redis.host")
				|| environment.containsProperty("spring.data.redis.url");
		boolean hasFactory = includesRedissons(factories);
		if (isNamed && !hasFactory) {
			return;
		}
		List<Object> configs = configs(beans);
		if (configs.isEmpty() ? hasFactory : configs.stream().noneMatch(RedissonServerCheck::namesDefaultServer)) {
			logger.warn("Locks are on {}, because the library does not take its server from the configuration of "
					+ "Redisson. If no Redis runs there, every call that needs a lock fails. If each machine has its "
					+ "own Redis there, instances on different machines do not exclude each other. Set 'lock.nodes' "
					+ "to the server that all instances share, such as 'redis://host:6379'", DEFAULT_SERVER);
		}
	}

	private static boolean includesRedissons(Stream<?> factories) {
		try {
			return factories.anyMatch(RedissonServerCheck::covers);
		}
		catch (BeansException ex) {
			// The factory may be lazy or depend on the locks, which must not end the
			// start
			return false;
		}
	}

	/** Returns the configurations of Redisson's clients, as far as they can be read. */
	private static List<Object> configs(ConfigurableListableBeanFactory beans) {
		try {
			return UnusedStoreProbe.beans(beans, ClassUtils.forName(CLIENT, beans.getBeanClassLoader()))
				.values()
				.stream()
				.flatMap((client) -> Stream.ofNullable(MovedType.get(client, "getConfig")))
				.toList();
		}
		catch (ClassNotFoundException | RuntimeException | LinkageError ex) {
			// A bean that cannot be created yet reports its own failure later
			return List.of();
		}
	}

	private static boolean namesDefaultServer(Object config) {
		try {
			Object server = MovedType.get(config, "useSingleServer");
			return server != null
					&& DEFAULT_ADDRESS.matcher(String.valueOf(MovedType.get(server, "getAddress"))).matches();
		}
		catch (RuntimeException | LinkageError ex) {
			// Redisson refuses the call if it is configured for several servers
			return false;
		}
	}

}
