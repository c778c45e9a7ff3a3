package io.quorumlock.spring.versions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.lettuce.core.RedisClient;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import org.h2.tools.Server;

import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Where instances keep their locks, as real servers.
 *
 * @param product the kind of server
 * @param url the address, of the first server if there are several
 * @param settings the arguments that let an instance use the store
 * @param stop ends the servers, or gives them back
 */
record Store(Product product, String url, List<String> settings, Runnable stop) implements AutoCloseable {

	/**
	 * Provides an empty store.
	 * @param nodes the number of servers, if the product is Redis
	 */
	static Store start(Product product, int nodes) {
		return switch (product) {
			case REDIS -> redis(RedisQuorum.shared(nodes));
			case POSTGRESQL -> {
				PostgresDatabase database = PostgresDatabase.create();
				yield database(product, database.url(), database::close);
			}
			case PORTABLE -> {
				PostgresDatabase database = PostgresDatabase.create();
				// An argument cannot contain a space
				yield new Store(product, database.url(),
						List.of("--lock.nodes=portable-jdbc", "--spring.datasource.url=" + database.url(),
								"--lock.portable-jdbc.incarnation-query=select(1)"),
						database::close);
			}
			case H2 -> h2();
			case MARIADB -> shared(product, SharedDatabases.mariaDb());
			case MYSQL -> shared(product, SharedDatabases.mySql());
			case MONGODB -> {
				MongoServer mongo = MongoServer.start();
				yield new Store(product, mongo.uri(),
						List.of("--lock.nodes=" + mongo.uri() + "/" + MongoState.DATABASE), mongo::close);
			}
			case ETCD -> {
				EtcdServer etcd = EtcdServer.start();
				yield new Store(product, etcd.uri().toString(), List.of("--lock.nodes=etcd://127.0.0.1:" + etcd.port()),
						etcd::close);
			}
		};
	}

	/**
	 * Provides an empty store of one server, which the first instance flags if the
	 * product has a roll call.
	 */
	static Store startFlaggable(Product product) {
		if (product != Product.REDIS) {
			return start(product, 1);
		}
		RedisQuorum redis = RedisQuorum.shared(1);
		redis.servers().forEach(RedisServer::letVoteWithRollCall);
		return redis(redis);
	}

	static Store redis(RedisQuorum redis) {
		return new Store(Product.REDIS, redis.uris().get(0), List.of("--lock.nodes=" + redis.nodes()), redis::close);
	}

	private static Store h2() {
		int port = FreePorts.next();
		try {
			Server server = Server.createTcpServer("-tcpPort", "" + port, "-ifNotExists").start();
			return database(Product.H2, "jdbc:h2:tcp://127.0.0.1:" + port + "/mem:locks-" + port + ";DB_CLOSE_DELAY=-1",
					server::stop);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static Store shared(Product product, String url) {
		return database(product, url, () -> drop(url));
	}

	/**
	 * Removes a database from a shared server. An instance that was killed stays
	 * registered there, and a later test could take it for a peer in another schema.
	 */
	private static void drop(String url) {
		JdbcTemplate admin = new JdbcTemplate(new DriverManagerDataSource(url));
		admin.execute("drop database " + admin.queryForObject("select database()", String.class));
	}

	private static Store database(Product product, String url, Runnable stop) {
		return new Store(product, url, List.of("--lock.nodes=datasource", "--spring.datasource.url=" + url), stop);
	}

	/** Returns the arguments for an instance whose times do not matter. */
	List<String> arguments(String... more) {
		List<String> arguments = new ArrayList<>(this.settings);
		arguments.addAll(patientArguments());
		arguments.addAll(List.of(more));
		return arguments;
	}

	static List<String> patientArguments() {
		return List.of(TestTimeouts.properties()).stream().map((property) -> "--" + property).toList();
	}

	/**
	 * Lets Redis or PostgreSQL lose its locks, its sessions and the entries of its roll
	 * call.
	 */
	void loseData() {
		if (this.product == Product.REDIS) {
			try (RedisClient client = RedisClient.create(this.url)) {
				client.connect().sync().flushall();
			}
		}
		else {
			Await.until("the tables are emptied", this::tryToTruncate);
		}
	}

	private boolean tryToTruncate() {
		try {
			new JdbcTemplate(new DriverManagerDataSource(this.url))
				.execute("truncate lock_name, lock_session, lock_node");
			return true;
		}
		catch (PessimisticLockingFailureException ex) {
			// An instance has locked the tables in another order
			return false;
		}
	}

	@Override
	public void close() {
		this.stop.run();
	}

	enum Product {

		REDIS("Redis", null), POSTGRESQL("PostgreSQL", "postgresql"), H2("H2", "h2"), MARIADB("MariaDB", "mysql"),
		MYSQL("MySQL", "mysql"), MONGODB("MongoDB", null), ETCD("etcd", null), PORTABLE("Portable", null);

		private final String title;

		private final String dialect;

		Product(String title, String dialect) {
			this.title = title;
			this.dialect = dialect;
		}

		boolean worksWith(String release) {
			return switch (this) {
				// Version 0.2 needs a function that MySQL 9.6 no longer has
				case MYSQL -> !release.equals("0.2");
				case MONGODB, ETCD -> !List.of("0.2", "0.3").contains(release);
				case PORTABLE -> !List.of("0.2", "0.3", "0.4", "0.5", "1.0-rc1", "1.0-rc2").contains(release);
				default -> true;
			};
		}

		/**
		 * Returns the argument that gives a test tables, a collection or keys of its own.
		 */
		String separate(String name) {
			return switch (this) {
				case MONGODB -> "--lock.mongodb.collection=" + name;
				case ETCD -> "--lock.etcd.prefix=" + name + "/";
				default -> "--lock.jdbc.table-prefix=" + name + "_";
			};
		}

		/** Returns whether the cleanup of unused names keeps a bookmark. */
		boolean hasBookmark() {
			return this != REDIS;
		}

		/** Returns whether instances reach each other without the mailbox. */
		boolean hasMessages() {
			return this == POSTGRESQL || (this.dialect == null && this != PORTABLE);
		}

		boolean hasRollCall() {
			return this == REDIS || this == POSTGRESQL;
		}

		/**
		 * Returns what the names of its SQL scripts end with, or {@code null} if it has
		 * no dialect.
		 */
		String dialect() {
			return this.dialect;
		}

		@Override
		public String toString() {
			return this.title;
		}

	}

}
