package io.quorumlock.benchmark.faults;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.mongodb.client.MongoDatabase;
import io.etcd.jetcd.Client;
import io.quorumlock.benchmark.contestant.Contestant.Store;
import io.quorumlock.benchmark.library.DatabaseClients;
import io.quorumlock.benchmark.library.RecordClients;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.ServerClock;
import org.springframework.util.Assert;

/** The servers of one trial, each behind a proxy for the holder and one for the rival. */
final class Stores implements AutoCloseable {

	private final Deque<Runnable> ends = new ArrayDeque<>();

	private final Fault fault;

	private final Path directory;

	private final ServerClock clock = ServerClock.ahead(Duration.ZERO);

	private final List<Route> routes = new ArrayList<>();

	private final List<Callable<?>> preparations = new ArrayList<>();

	private final List<Callable<?>> strikes = new ArrayList<>();

	private final List<String> options = new ArrayList<>();

	Stores(Fault fault, Path directory) {
		this.fault = fault;
		this.directory = directory;
	}

	void start(Store store) throws Exception {
		switch (store) {
			case POSTGRES -> startPostgres();
			case MONGODB -> startMongoDb();
			case ETCD -> startEtcd();
			default -> {
				RedisBinary binary = (this.fault == Fault.CLOCK) ? this.clock.redis() : RedisBinary.preferred();
				for (int i = 0; i < ((store == Store.THREE_REDIS) ? 3 : 1); i++) {
					startRedis(store, binary);
				}
			}
		}
	}

	private void startPostgres() {
		PostgresServer server = (this.fault == Fault.CLOCK) ? PostgresServer.start(this.clock) : PostgresServer.start();
		this.ends.push(server::close);
		server.execute(DatabaseClients.SHEDLOCK_TABLE);
		server.execute(DatabaseClients.REGISTRY_TABLE);
		Route route = route(Store.POSTGRES, "jdbc:postgresql://127.0.0.1:%d/postgres?user=postgres", server.port());
		on(Fault.RESTART, () -> {
			server.crash();
			server.restart();
		});
		on(Fault.BACKUP, () -> run("pg_dump", "-h", "127.0.0.1", "-p", server.port(), "-U", "postgres"));
		if (this.fault == Fault.FAILOVER) {
			PostgresServer standby = server.standby();
			this.ends.push(standby::close);
			String sender = "select pid from pg_stat_replication where flush_lsn > '0/0'";
			Await.until("the standby follows", () -> !server.query(sender).isEmpty());
			this.preparations.add(() -> run("kill", "-STOP", Objects.requireNonNull(server.query(sender).get(0))));
			on(Fault.FAILOVER, () -> {
				server.crash();
				standby.promote();
				route.redirect(standby.port());
			});
		}
	}

	private void startRedis(Store store, RedisBinary binary) {
		RedisServer server = redis(binary);
		Route route = route(store, "redis://127.0.0.1:%d", server.port());
		on(Fault.RESTART, server::restart);
		on(Fault.BACKUP,
				() -> run("redis-cli", "-p", server.port(), "--rdb", this.directory.resolve("rdb" + server.port())));
		if (this.fault == Fault.FAILOVER) {
			RedisServer replica = redis(binary);
			FaultProxy link = proxy(server.port());
			FaultProxy address = proxy(replica.port());
			replica.execute("REPLICAOF 127.0.0.1 " + link.port());
			Await.until("the replica follows", () -> server.execute("WAIT 1 100").endsWith("1"));
			this.options.add("-D" + store + ".replica=redis://127.0.0.1:" + address.port());
			this.preparations.add(Executors.callable(link::stall));
			on(Fault.FAILOVER, () -> {
				server.kill();
				replica.execute("REPLICAOF NO ONE");
				route.redirect(replica.port());
				// The former master comes back as the replica
				server.restart();
				server.execute("REPLICAOF 127.0.0.1 " + replica.port());
				address.redirect(server.port());
				address.reset();
			});
		}
	}

	private RedisServer redis(RedisBinary binary) {
		RedisServer server = RedisServer.start(binary, "--appendonly", "yes", "--appendfsync", "always",
				"--repl-diskless-sync-delay", "0");
		this.ends.push(server::close);
		server.letVoteWithRollCall();
		return server;
	}

	private void startMongoDb() {
		MongoServer server = (this.fault == Fault.CLOCK) ? MongoServer.start(this.clock) : MongoServer.start();
		this.ends.push(server::close);
		route(Store.MONGODB, "mongodb://127.0.0.1:%d/" + RecordClients.DATABASE, server.port());
		on(Fault.RESTART, server::restart);
		on(Fault.BACKUP, () -> {
			MongoDatabase database = server.client().getDatabase(RecordClients.DATABASE);
			for (String collection : database.listCollectionNames()) {
				database.getCollection(collection).find().into(new ArrayList<>());
			}
		});
	}

	private void startEtcd() {
		EtcdServer server = EtcdServer.startIn(this.directory.resolve("etcd"));
		this.ends.push(server::close);
		route(Store.ETCD, "http://127.0.0.1:%d", server.port());
		on(Fault.RESTART, server::restart);
		on(Fault.BACKUP, () -> {
			try (Client client = Client.builder().endpoints("http://127.0.0.1:" + server.port()).build()) {
				client.getMaintenanceClient().snapshot(OutputStream.nullOutputStream()).get(1, TimeUnit.MINUTES);
			}
		});
	}

	private Route route(Store store, String pattern, int port) {
		Route route = new Route(store, pattern, proxy(port), proxy(port));
		this.routes.add(route);
		on(Fault.CUT, route.holder()::halfOpen);
		on(Fault.RESET, () -> {
			route.holder().halfOpen();
			route.holder().reset();
		});
		return route;
	}

	private FaultProxy proxy(int port) {
		FaultProxy proxy = FaultProxy.start(port);
		this.ends.push(proxy::close);
		return proxy;
	}

	private void on(Fault kind, Strike strike) {
		if (kind == this.fault) {
			this.strikes.add(() -> {
				strike.run();
				return kind;
			});
		}
	}

	private static Process run(Object... command) throws IOException, InterruptedException {
		Process process = new ProcessBuilder(Stream.of(command).map(String::valueOf).toList()).redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.start();
		Assert.state(process.waitFor() == 0, command[0] + " has failed");
		return process;
	}

	/** The system properties that tell a process where the stores are. */
	List<String> options(boolean ofHolder) {
		List<String> all = new ArrayList<>(this.options);
		this.routes.stream()
			.collect(Collectors.groupingBy(Route::store,
					Collectors.mapping(
							(route) -> route.pattern().formatted((ofHolder ? route.holder() : route.rival()).port()),
							Collectors.joining(","))))
			.forEach((store, addresses) -> all.add("-D" + store + "=" + addresses));
		return all;
	}

	/** Before the holders ask for their locks. */
	void prepare() throws Exception {
		for (Callable<?> preparation : this.preparations) {
			preparation.call();
		}
	}

	/** All servers at the same moment. */
	void strike() throws Exception {
		if (this.fault == Fault.CLOCK) {
			this.clock.set(Duration.ofMinutes(1));
		}
		ExecutorService threads = Executors.newCachedThreadPool();
		this.ends.push(threads::shutdown);
		for (Future<?> strike : this.strikes.stream().map(threads::submit).toList()) {
			strike.get();
		}
	}

	void heal() {
		this.routes.forEach((route) -> route.holder().heal());
	}

	@Override
	public void close() {
		this.ends.forEach(Runnable::run);
	}

	private record Route(Store store, String pattern, FaultProxy holder, FaultProxy rival) {

		void redirect(int port) {
			this.holder.redirect(port);
			this.rival.redirect(port);
		}

	}

	private interface Strike {

		void run() throws Exception;

	}

}
