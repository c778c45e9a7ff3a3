package io.quorumlock.benchmark.load;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import io.quorumlock.benchmark.library.RecordClients;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.Programs;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import org.jspecify.annotations.Nullable;

/** A kind of store on which contestants are measured. */
public enum Store {

	REDIS("Redis", null), POSTGRESQL("PostgreSQL", null), MARIADB("MariaDB", "mariadbd"), MYSQL("MySQL", "mysqld"),
	MONGODB("MongoDB, single server", "mongod"), REPLICA_SET("MongoDB, replica set of three", "mongod"),
	ETCD("etcd, one member", "etcd");

	/** Five Redis servers for a quorum, and one that is used alone. */
	public static final int REDIS_SERVERS = 6;

	private final String title;

	private final @Nullable String program;

	Store(String title, @Nullable String program) {
		this.title = title;
		this.program = program;
	}

	/** Returns the name in headings. */
	public String title() {
		return this.title;
	}

	/** Returns why the store cannot be started here, if there is a reason. */
	public Optional<String> obstacle() {
		return Optional.ofNullable(this.program)
			.filter((name) -> Programs.find(name).isEmpty())
			.map((name) -> name + " is not installed");
	}

	/** Starts the servers, with the default settings for writing to the disk. */
	public Servers start() {
		return switch (this) {
			case REDIS -> {
				RedisQuorum servers = RedisQuorum.start(REDIS_SERVERS);
				yield new Servers(servers.uris(), () -> {
					servers.servers().forEach(RedisServer::flushAll);
					servers.servers().forEach(RedisServer::letVote);
				}, servers::close);
			}
			case POSTGRESQL -> {
				PostgresServer server = PostgresServer.start();
				yield new Servers(server.url(), server::close);
			}
			case MARIADB, MYSQL -> {
				InstalledServer server = (this == MYSQL) ? InstalledServer.mySql() : InstalledServer.mariaDb();
				yield new Servers(server.url(), server::close);
			}
			case MONGODB -> {
				MongoServer server = MongoServer.start();
				yield new Servers(server.uri() + "/" + RecordClients.DATABASE, server::close);
			}
			case REPLICA_SET -> {
				MongoReplicaSet set = MongoReplicaSet.start(3);
				yield new Servers(set.uri(RecordClients.DATABASE), set::close);
			}
			case ETCD -> {
				EtcdServer server = EtcdServer
					.startIn(Path.of(System.getProperty("target", "target"), "etcd-" + ProcessHandle.current().pid()));
				yield new Servers(server.uri().toString(), server::close);
			}
		};
	}

	/**
	 * The running servers of a store. They are stopped before the next store is measured,
	 * because even idle servers keep the processors busy.
	 *
	 * @param addresses one for each Redis server, and one for any other store
	 * @param clear deletes the keys of earlier contestants from Redis
	 */
	public record Servers(List<String> addresses, Runnable clear, Runnable stop) implements AutoCloseable {

		Servers(String address, Runnable stop) {
			this(List.of(address), () -> {
			}, stop);
		}

		@Override
		public void close() {
			this.stop.run();
		}

	}

}
