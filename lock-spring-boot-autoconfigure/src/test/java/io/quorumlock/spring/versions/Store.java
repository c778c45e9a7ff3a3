package io.quorumlock.spring.versions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.Programs;
import io.quorumlock.testkit.RedisQuorum;
import org.h2.tools.Server;

/**
 * Where instances keep their locks, as real servers.
 *
 * @param name the name of the product
 * @param url the address, of the first server if there are several
 * @param properties lets an instance use it
 * @param servers ends the servers
 */
record Store(String name, String url, List<String> properties, AutoCloseable servers) {

	/**
	 * Starts all that are installed here.
	 * @param nodes the number of Redis servers
	 */
	static List<Store> startAll(int nodes) throws SQLException {
		List<Store> stores = new ArrayList<>();
		RedisQuorum redis = RedisQuorum.start(nodes);
		stores.add(new Store("Redis", redis.uris().get(0), List.of("--lock.nodes=" + redis.nodes()), redis));
		PostgresServer postgres = PostgresServer.start();
		stores.add(database("PostgreSQL", postgres.url(), postgres));
		if (Programs.find("mariadbd").isPresent()) {
			InstalledServer mariaDb = InstalledServer.mariaDb();
			stores.add(database("MariaDB", mariaDb.url(), mariaDb));
		}
		int port = FreePorts.next();
		Server h2 = Server.createTcpServer("-tcpPort", "" + port, "-ifNotExists").start();
		stores.add(database("H2", "jdbc:h2:tcp://127.0.0.1:" + port + "/mem:locks-" + port + ";DB_CLOSE_DELAY=-1",
				h2::stop));
		return stores;
	}

	private static Store database(String name, String url, AutoCloseable server) {
		return new Store(name, url, List.of("--lock.nodes=datasource", "--spring.datasource.url=" + url), server);
	}

	boolean isRedis() {
		return this.name.equals("Redis");
	}

	@Override
	public String toString() {
		return this.name;
	}

}
