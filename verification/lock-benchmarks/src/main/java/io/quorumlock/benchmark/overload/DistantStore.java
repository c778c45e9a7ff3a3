package io.quorumlock.benchmark.overload;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import io.quorumlock.benchmark.library.DatabaseClients;
import io.quorumlock.benchmark.library.RecordClients;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.RedisServer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The servers of one store, behind proxies that delay or stall their traffic. */
final class DistantStore implements AutoCloseable {

	private final Deque<Runnable> ends = new ArrayDeque<>();

	private final List<FaultProxy> proxies = new ArrayList<>();

	private final List<String> addresses = new ArrayList<>();

	DistantStore(Kind kind) throws IOException {
		switch (kind) {
			case POSTGRES -> {
				PostgresServer server = PostgresServer.start();
				this.ends.push(server::close);
				addDatabase(server.url());
			}
			case MARIADB -> {
				InstalledServer server = InstalledServer.mariaDb();
				this.ends.push(server::close);
				addDatabase(server.url());
			}
			case MONGODB -> {
				MongoServer server = MongoServer.start();
				this.ends.push(server::close);
				add(server.uri() + "/" + RecordClients.DATABASE);
			}
			case ETCD -> {
				EtcdServer server = EtcdServer.startIn(Files.createTempDirectory(Overloads.directory(), "etcd"));
				this.ends.push(server::close);
				add("http://127.0.0.1:" + server.port());
			}
			case REDIS, THREE_REDIS -> {
				for (int i = 0; i < ((kind == Kind.REDIS) ? 1 : 3); i++) {
					RedisServer server = RedisServer.start();
					this.ends.push(server::close);
					server.letVoteWithRollCall();
					add(server.uri());
				}
			}
		}
	}

	private void addDatabase(String url) {
		JdbcTemplate database = new JdbcTemplate(new DriverManagerDataSource(url));
		database.execute(DatabaseClients.SHEDLOCK_TABLE);
		database.execute(DatabaseClients.REGISTRY_TABLE);
		add(url);
	}

	private void add(String address) {
		int port = URI.create(address.replace("jdbc:", "")).getPort();
		FaultProxy proxy = FaultProxy.start(port);
		this.ends.push(proxy::close);
		this.proxies.add(proxy);
		this.addresses.add(address.replace(":" + port, ":" + proxy.port()));
	}

	List<String> addresses() {
		return this.addresses;
	}

	void setRoundTrip(Duration roundTrip) {
		this.proxies.forEach((proxy) -> proxy.delay(roundTrip.dividedBy(2)));
	}

	void stall() {
		this.proxies.forEach(FaultProxy::stall);
	}

	/** Ends both stalls and delays. */
	void heal() {
		this.proxies.forEach(FaultProxy::heal);
	}

	@Override
	public void close() {
		this.ends.forEach(Runnable::run);
	}

	/** The stores, each with the size of its burst and its distance meanwhile. */
	enum Kind {

		POSTGRES(5000, 30), MARIADB(3000, 40), REDIS(5000, 30), THREE_REDIS(5000, 30), MONGODB(5000, 30),
		ETCD(5000, 30);

		final int callers;

		final Duration roundTrip;

		Kind(int callers, int roundTripMillis) {
			this.callers = callers;
			this.roundTrip = Duration.ofMillis(roundTripMillis);
		}

	}

}
