package io.quorumlock.spring.autoconfigure.redis;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.spring.autoconfigure.properties.NodeTimings;
import io.quorumlock.spring.autoconfigure.store.StoreReason;
import io.quorumlock.spring.autoconfigure.store.StoreType;
import io.quorumlock.spring.boot.BeanNames;
import io.quorumlock.spring.boot.ForeignField;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Redis as a type of store. It is the fallback, because an application may get its Redis
 * servers only at run time, or from a bean.
 */
final class RedisStoreType implements StoreType {

	private static final List<String> LOCK_DETAILS = List.of(LockConnectionDetails.class.getName(),
			LockNodeConnectionDetails.class.getName());

	private static final List<String> APPLICATION_DETAILS = List.of(
			"org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails",
			"org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails");

	/**
	 * The library's own auto-configuration. Its connection details do not count, because
	 * it defines them for every application, with or without Redis.
	 */
	private static final String OWN = "io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration";

	@Override
	public String description() {
		return "Redis";
	}

	@Override
	public String subject() {
		return "The Redis server";
	}

	@Override
	public String beanName() {
		return "io.quorumlock.lockRedisNodes";
	}

	@Override
	public String example() {
		return "redis://…";
	}

	@Override
	public boolean claims(String entry) {
		return entry.startsWith("redis://") || entry.startsWith("rediss://");
	}

	@Override
	public String entryOf(String node) {
		return "redis://" + node;
	}

	@Override
	public Optional<StoreReason> reason(ConfigurableListableBeanFactory beans, Environment environment) {
		if (hasDetails(beans, LOCK_DETAILS)) {
			return Optional.of(StoreReason.CONNECTION_DETAILS);
		}
		return hasDetails(beans, APPLICATION_DETAILS) ? Optional.of(StoreReason.REDIS) : Optional.empty();
	}

	private static boolean hasDetails(ConfigurableListableBeanFactory beans, List<String> types) {
		return types.stream()
			.flatMap((type) -> BeanNames.ofType(beans, type).stream())
			.anyMatch((name) -> !isOwn(beans, name));
	}

	private static boolean isOwn(ConfigurableListableBeanFactory beans, String name) {
		return beans.containsBeanDefinition(name)
				&& String.valueOf(beans.getBeanDefinition(name).getFactoryBeanName()).startsWith(OWN);
	}

	@Override
	public boolean isFallback() {
		return true;
	}

	@Override
	public Absence absence() {
		return new Absence("the client for Redis is missing",
				"Use 'lock-spring-boot-starter', which includes the client, instead of the light starter. Without a "
						+ "starter, add the dependencies 'io.quorumlock:lock-redis' "
						+ "and 'io.lettuce:lettuce-core'");
	}

	@Override
	public NodeTimings timings() {
		return NodeTimings.MEMORY;
	}

	@Override
	public @Nullable String remedy(NodeProblem problem) {
		return switch (problem.kind()) {
			case SILENT -> "Check that the server is running, and check its host, its port and the firewalls. If it "
					+ "never answers, also check that either both sides use TLS or neither does";
			case CREDENTIALS -> "Correct the user name and the password under 'spring.data.redis'. For a server in "
					+ "'lock.nodes', correct them in its URI, in 'lock.username' and 'lock.password', or in your "
					+ "LockCredentialsProvider";
			case PERMISSION -> "Give the Redis user the permissions that are listed under 'Permissions' on the page "
					+ "'Redis' of the reference";
			case TLS -> "For a server with TLS, write 'rediss://' or set 'spring.data.redis.ssl.enabled'; write "
					+ "'redis://' for a server without TLS. The server's certificate must name its host, and "
					+ "'spring.data.redis.ssl.bundle' must trust it. If the server demands a client "
					+ "certificate, the keystore of that bundle must contain one. For a server in 'lock.nodes', "
					+ "name the bundle in 'lock.ssl.bundle' or in the parameter 'ssl-bundle' of the URI";
			case REPLICA -> "Use an independent server, not a replica";
			case CLUSTER -> "Use independent servers, not members of a Redis Cluster. To use the cluster as a single "
					+ "store, list its members in 'spring.data.redis.cluster.nodes' instead of 'lock.nodes', and set "
					+ "'lock.allow-failover=true' to accept that a failover can lose locks";
			case EVICTION -> "Set 'maxmemory-policy noeviction' on the server";
			case UNSUPPORTED -> "Set 'lock.nodes' to 'datasource' to keep the locks in your application's database, "
					+ "or to the address of another store. The application can still use this service for other data";
			case OTHER -> "Do what the reason says, or check what runs at that address: it must be Redis 6.2 or later";
			default -> null;
		};
	}

	@Override
	public Map<String, Class<?>> properties() {
		return Map.of("lock", RedisLockProperties.class);
	}

	@Override
	public String advice() {
		return "For locks in Redis 6.2 or later, list one server or a quorum of three in 'lock.nodes', each in the "
				+ "form 'redis://localhost:6379', or add Spring Data Redis to the application";
	}

	@Override
	public List<String> requiredClasses() {
		return List.of("io.lettuce.core.RedisClient", "io.quorumlock.redis.client.RedisNodes");
	}

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
		hints.resources().registerPattern("io/quorumlock/redis/script/*.lua");
		for (String factory : List.of("lettuce.LettuceConnectionFactory", "jedis.JedisConnectionFactory")) {
			hints.reflection()
				.registerTypeIfPresent(loader, "org.springframework.data.redis.connection." + factory,
						MemberCategory.INVOKE_PUBLIC_METHODS);
		}
		// RedissonServerCheck calls these
		for (String type : List.of("api.RedissonClient", "config.Config", "config.SingleServerConfig")) {
			hints.reflection()
				.registerTypeIfPresent(loader, "org.redisson." + type, MemberCategory.INVOKE_PUBLIC_METHODS);
		}
		LOCK_DETAILS.forEach((name) -> hints.reflection().registerTypeIfPresent(loader, name));
		// Without Lettuce, the fields of its factory cannot be listed
		if (requiredClasses().stream().allMatch((name) -> ClassUtils.isPresent(name, loader))) {
			ForeignField.LETTUCE_SERVERS.registerHint(hints, loader);
		}
	}

}
