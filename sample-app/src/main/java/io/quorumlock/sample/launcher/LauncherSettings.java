package io.quorumlock.sample.launcher;

import java.util.List;
import java.util.stream.IntStream;

import org.springframework.core.env.Environment;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * The settings of the launcher. You can give them as arguments, such as
 * {@code --sample.redis-port=26379}, or as environment variables, such as
 * {@code SAMPLE_REDIS_PORT}.
 *
 * @param redisPort the port of the first Redis server; the others use the following ports
 * @param nodes the number of Redis servers, or of members of the MongoDB replica set
 * @param store where the locks are kept
 * @param httpPort the port of the control room; the instances use the following ports
 * @param ownDatabase whether to start an H2 database, which is not needed with PostgreSQL
 * or the {@code postgres} profile
 * @param endWithParent whether the launcher ends when its parent process ends
 * @param arguments the arguments to pass on to every instance
 */
record LauncherSettings(int redisPort, int nodes, Store store, int httpPort, boolean ownDatabase, boolean endWithParent,
		List<String> arguments) {

	static final String REDIS_PORT = "sample.redis-port";

	static final String HTTP_PORT = "sample.http-port";

	static final String NODES = "sample.nodes";

	static final String STORE = "sample.store";

	static final List<String> INSTANCES = List.of("A", "B", "C");

	private static final String POSTGRES = "postgres";

	private static final int DEFAULT_NODES = 3;

	private static final int MOST_NODES = 9;

	/** A replica set has at most seven members that vote. */
	private static final int MOST_MEMBERS = 7;

	private static final int DEFAULT_REDIS_PORT = 16379;

	private static final int DEFAULT_HTTP_PORT = 8080;

	static LauncherSettings of(String... args) {
		SimpleCommandLinePropertySource arguments = new SimpleCommandLinePropertySource(args);
		if (arguments.containsProperty("server.port")) {
			throw new LaunchException(
					"'server.port' would be the same for all instances: set '%s', the first of their ports, instead"
						.formatted(HTTP_PORT));
		}
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources().addFirst(arguments);
		Store store = store(environment);
		boolean postgres = store == Store.POSTGRESQL;
		int nodes = postgres ? 0 : nodes(environment, (store == Store.MONGODB) ? MOST_MEMBERS : MOST_NODES);
		return new LauncherSettings(port(environment, REDIS_PORT, DEFAULT_REDIS_PORT, nodes), nodes, store,
				port(environment, HTTP_PORT, DEFAULT_HTTP_PORT, 1 + INSTANCES.size()),
				!postgres && !List.of(environment.getProperty("spring.profiles.active", String[].class, new String[0]))
					.contains(POSTGRES),
				environment.getProperty("sample.end-with-parent", Boolean.class, false), List.of(args));
	}

	List<Integer> redisPorts() {
		int count = (this.store == Store.REDIS) ? this.nodes : 0;
		return IntStream.range(this.redisPort, this.redisPort + count).boxed().toList();
	}

	/**
	 * Returns all HTTP ports.
	 * @return the port of the control room, followed by the ports of the instances
	 */
	List<Integer> httpPorts() {
		return IntStream.rangeClosed(this.httpPort, this.httpPort + INSTANCES.size()).boxed().toList();
	}

	int httpPort(String instance) {
		return this.httpPort + 1 + INSTANCES.indexOf(instance);
	}

	private static Store store(Environment environment) {
		String text = environment.getProperty(STORE, "redis");
		return switch (text.strip()) {
			case "redis" -> Store.REDIS;
			case "postgresql" -> Store.POSTGRESQL;
			case "mongodb" -> Store.MONGODB;
			default -> throw new LaunchException(
					"'%s' must be 'redis', 'postgresql' or 'mongodb', but was '%s'".formatted(STORE, text));
		};
	}

	private static int nodes(Environment environment, int most) {
		String text = environment.getProperty(NODES, Integer.toString(DEFAULT_NODES));
		try {
			int nodes = Integer.parseInt(text.strip());
			if (nodes > 0 && nodes <= most) {
				return nodes;
			}
		}
		catch (NumberFormatException ex) {
			// Said below
		}
		throw new LaunchException("'%s' must be between 1 and %d, but was '%s'".formatted(NODES, most, text));
	}

	private static int port(Environment environment, String property, int defaultPort, int count) {
		String text = environment.getProperty(property, Integer.toString(defaultPort));
		int highest = 65536 - count;
		try {
			int port = Integer.parseInt(text.strip());
			if (port > 0 && port <= highest) {
				return port;
			}
		}
		catch (NumberFormatException ex) {
			// Said below
		}
		throw new LaunchException("'%s' must be a port between 1 and %d, but was '%s'. It is the first of %d ports"
			.formatted(property, highest, text, count));
	}

	/** The stores that the launcher can start. PostgreSQL also holds the data. */
	enum Store {

		REDIS, POSTGRESQL, MONGODB

	}

}
