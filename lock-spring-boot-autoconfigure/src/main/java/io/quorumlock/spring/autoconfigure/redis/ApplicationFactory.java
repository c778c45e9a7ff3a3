package io.quorumlock.spring.autoconfigure.redis;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.quorumlock.log.Loggers;
import io.quorumlock.redis.script.ServerInfo;
import io.quorumlock.spring.autoconfigure.redis.ClientSettings.Tls;
import io.quorumlock.spring.autoconfigure.redis.LockConnectionDetails.Node;
import io.quorumlock.spring.autoconfigure.store.UnusedStoreProbe;
import io.quorumlock.spring.boot.ForeignField;
import io.quorumlock.spring.boot.MovedType;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.RedisStaticMasterReplicaConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.lettuce.RedisCredentialsProviderFactory;
import org.springframework.util.StringUtils;

/**
 * A connection factory of the application, with the servers that it names. The locks use
 * only its configuration, so the factory need not be started, and may stop before the
 * last lock is released.
 */
record ApplicationFactory(Object factory, RedisConfiguration servers) {

	private static final Logger logger = Loggers.get(ApplicationFactory.class);

	/** Provides the passwords of a factory, which count if the properties have none. */
	private static final RedisCredentialsProviderFactory FIXED_PASSWORDS = new RedisCredentialsProviderFactory() {
	};

	/**
	 * Returns the settings of the first factory that names the server of the locks. A
	 * primary bean comes first, and a lazy bean last.
	 */
	static ClientSettings settingsFor(LockConnectionDetails details, ConfigurableListableBeanFactory beans,
			Executor executor, Ticker ticker) {
		Node node = details.getNodes().get(0);
		boolean keepsBundle = details instanceof DataRedisLockConnectionDetails data && data.hasOwnBundle();
		String[] names = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, RedisConnectionFactory.class);
		String unavailable = null;
		for (String name : Arrays.stream(names)
			.sorted(Comparator.comparing((String each) -> !isPrimary(beans, each))
				.thenComparing((each) -> isLazy(beans, each)))
			.toList()) {
			try {
				ApplicationFactory found = of(beans.getBean(name));
				if (found != null && found.names(node)) {
					return found.settings(node, keepsBundle, executor, ticker);
				}
			}
			catch (Exception ex) {
				// The application may well start, as it does with a cycle through the
				// locks
				unavailable = "'" + name + "' ("
						+ NestedExceptionUtils.getMostSpecificCause(ex).getClass().getSimpleName() + ")";
			}
		}
		if (unavailable != null) {
			logger.warn("The locks on {} use none of the TLS settings and credentials that the application sets in "
					+ "code, because the library cannot get the RedisConnectionFactory {}. If that factory depends "
					+ "on a bean that uses locks, inject the LockManager or LockTemplate there with @Lazy. "
					+ "Otherwise, set 'lock.nodes'", node, unavailable);
		}
		return ClientSettings.UNKNOWN;
	}

	/** Returns whether a bean reaches the database of a node with a provider's login. */
	static boolean hasProviderFor(Object bean, Node node) {
		ApplicationFactory found = ifReadable(bean);
		return found != null && found.names(node) && found.factory instanceof LettuceConnectionFactory lettuce
				&& lettuce.getDatabase() == node.database()
				&& lettuce.getClientConfiguration().getRedisCredentialsProviderFactory().isPresent();
	}

	/** Returns {@code null} if there is no bean, or if it does not reveal its servers. */
	static @Nullable ApplicationFactory ifReadable(@Nullable Object bean) {
		try {
			return (bean != null) ? of(bean) : null;
		}
		catch (Exception ex) {
			// The target of a proxy is not available
			return null;
		}
	}

	private static boolean isPrimary(ConfigurableListableBeanFactory beans, String name) {
		return beans.containsBeanDefinition(name) && beans.getBeanDefinition(name).isPrimary();
	}

	private static boolean isLazy(ConfigurableListableBeanFactory beans, String name) {
		return beans.containsBeanDefinition(name) && !UnusedStoreProbe.mayCreate(beans, name);
	}

	/** Returns {@code null} if the bean does not reveal its servers. */
	private static @Nullable ApplicationFactory of(Object bean) throws Exception {
		Object target = (bean instanceof Advised proxy) ? proxy.getTargetSource().getTarget() : null;
		if (target != null) {
			return of(target);
		}
		RedisConfiguration servers = (bean instanceof LettuceConnectionFactory)
				? ForeignField.LETTUCE_SERVERS.read(bean, RedisConfiguration.class) : null;
		// The factory for Jedis has these methods too, but cannot be loaded without Jedis
		for (String kind : List.of("Sentinel", "Cluster", "Standalone")) {
			if (servers == null
					&& MovedType.get(bean, "get" + kind + "Configuration") instanceof RedisConfiguration found) {
				servers = found;
			}
		}
		return (servers != null) ? new ApplicationFactory(bean, servers) : null;
	}

	/** Returns whether the factory asks Sentinels or a Redis Cluster for its servers. */
	boolean discoversServers() {
		return this.servers instanceof RedisSentinelConfiguration || this.servers instanceof RedisClusterConfiguration;
	}

	/**
	 * Returns the servers that the factory lists, or {@code null} if it has no host and
	 * port, as with a Unix socket.
	 */
	@Nullable Node node() {
		List<String> addresses = addresses();
		if (addresses.isEmpty() || !(this.servers instanceof RedisConfiguration.WithAuthentication login)) {
			return null;
		}
		String first = addresses.get(0);
		int colon = first.lastIndexOf(':');
		return new Node(first.substring(0, colon), Integer.parseInt(first.substring(colon + 1)),
				RedisConfiguration.getDatabaseOrElse(this.servers, () -> 0), login.getUsername(),
				login.getPassword().map(String::new).orElse(null), usesTls() ? SslBundle.systemDefault() : null, null,
				addresses.subList(1, addresses.size()));
	}

	/** Returns the host and port of each server that the factory lists. */
	List<String> addresses() {
		return addresses(this.servers).toList();
	}

	/**
	 * Asks one of the listed servers about itself, with the client of the application.
	 * This blocks, and fails if the factory has not been started.
	 */
	ServerInfo readInfo(String address) {
		if (this.factory instanceof LettuceConnectionFactory lettuce) {
			// With ReadFrom, a connection of the factory would send INFO to a replica
			try (StatefulRedisConnection<String, String> connection = ((RedisClient) lettuce.getRequiredNativeClient())
				.connect(uri(address, lettuce.getClientConfiguration()))) {
				return ServerInfo.parse(connection.sync().info());
			}
		}
		try (RedisConnection connection = ((RedisConnectionFactory) this.factory).getConnection()) {
			Map<String, String> values = new HashMap<>();
			Objects.requireNonNull(connection.serverCommands().info())
				.forEach((key, value) -> values.put(key.toString(), value.toString()));
			return new ServerInfo(values);
		}
	}

	private RedisURI uri(String address, LettuceClientConfiguration client) {
		int colon = address.lastIndexOf(':');
		return RedisURI.Builder.redis(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)))
			.withSsl(client.isUseSsl())
			.withVerifyPeer(client.getVerifyMode())
			.withStartTls(client.isStartTls())
			.withAuthentication(Objects.requireNonNull(client.getRedisCredentialsProviderFactory()
				.orElse(FIXED_PASSWORDS)
				.createCredentialsProvider(this.servers)))
			.build();
	}

	private boolean usesTls() {
		return Boolean.TRUE.equals(MovedType.get(this.factory, "isUseSsl"));
	}

	private boolean names(Node node) {
		String master = (this.servers instanceof RedisSentinelConfiguration sentinel && sentinel.getMaster() != null)
				? sentinel.getMaster().getName() : null;
		Stream<String> ours = (node.sentinel() != null) ? node.sentinel().nodes().stream()
				: Stream.concat(Stream.of(node.name()), node.others().stream());
		List<String> theirs = addresses(this.servers).map(ApplicationFactory::normalize).toList();
		return Objects.equals(master, (node.sentinel() != null) ? node.sentinel().master() : null)
				&& ours.map(ApplicationFactory::normalize).anyMatch(theirs::contains);
	}

	private static Stream<String> addresses(RedisConfiguration servers) {
		if (servers instanceof RedisSentinelConfiguration sentinel) {
			return sentinel.getSentinels().stream().map((each) -> each.getHost() + ":" + each.getPort());
		}
		if (servers instanceof RedisClusterConfiguration cluster) {
			return cluster.getClusterNodes().stream().map((each) -> each.getHost() + ":" + each.getPort());
		}
		if (servers instanceof RedisStaticMasterReplicaConfiguration replicated) {
			return replicated.getNodes().stream().flatMap(ApplicationFactory::addresses);
		}
		if (servers instanceof RedisStandaloneConfiguration server) {
			// A URL without a port gives -1
			return Stream
				.of(server.getHostName() + ":" + ((server.getPort() > 0) ? server.getPort() : Node.DEFAULT_PORT));
		}
		return Stream.empty();
	}

	private static String normalize(String address) {
		return address.toLowerCase(Locale.ROOT).replace("[", "").replace("]", "");
	}

	private ClientSettings settings(Node node, boolean keepsBundle, Executor executor, Ticker ticker) {
		if (!(this.factory instanceof LettuceConnectionFactory lettuce)) {
			return usesTls() ? new ClientSettings(Tls.DEFAULT, null, null, null, false) : ClientSettings.NONE;
		}
		LettuceClientConfiguration client = lettuce.getClientConfiguration();
		RedisCredentialsProviderFactory providers = client.getRedisCredentialsProviderFactory().orElse(FIXED_PASSWORDS);
		ApplicationCredentials credentials = null;
		if (providers != FIXED_PASSWORDS || (!StringUtils.hasText(node.password())
				&& this.servers instanceof RedisConfiguration.WithAuthentication login
				&& login.getPassword().isPresent())) {
			credentials = new ApplicationCredentials(
					() -> Objects.requireNonNull(providers.createCredentialsProvider(this.servers)), executor, ticker);
		}
		ApplicationCredentials sentinelCredentials = null;
		if (this.servers instanceof RedisSentinelConfiguration sentinels && node.sentinel() != null
				&& (providers != FIXED_PASSWORDS || (!StringUtils.hasText(node.sentinel().password())
						&& sentinels.getSentinelPassword().isPresent()))) {
			sentinelCredentials = new ApplicationCredentials(
					() -> providers.createSentinelCredentialsProvider(sentinels), executor, ticker);
		}
		return new ClientSettings(tls(client, keepsBundle), credentials, sentinelCredentials, client
			.getClientResources()
			.map((resources) -> ApplicationResolver.of(resources.socketAddressResolver(), node, executor, ticker))
			.orElse(null), false);
	}

	/**
	 * A configured bundle takes precedence over the options of the client, which have at
	 * best a copy of the bundle that is never reloaded.
	 */
	private static @Nullable Tls tls(LettuceClientConfiguration client, boolean keepsBundle) {
		if (!client.isUseSsl()) {
			return null;
		}
		return new Tls(client.getVerifyMode(), client.isStartTls(),
				keepsBundle ? null : client.getClientOptions().map(ClientOptions::getSslOptions).orElse(null));
	}

}
