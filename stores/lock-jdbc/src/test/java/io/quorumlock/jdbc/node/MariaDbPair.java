package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.TestTimeouts;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * A MariaDB server with a replica, which can take over.
 */
final class MariaDbPair implements AutoCloseable {

	private volatile InstalledServer primary;

	private InstalledServer replica;

	private MariaDbPair(List<InstalledServer> servers) {
		this.primary = servers.get(0);
		this.replica = servers.get(1);
		follow();
	}

	static MariaDbPair start(String format, int syncBinlog) {
		return new MariaDbPair(Stream.of("1", "2")
			.parallel()
			.map((id) -> InstalledServer.mariaDb("--server-id=" + id, "--log-bin=bin", "--binlog-format=" + format,
					"--sync-binlog=" + syncBinlog))
			.toList());
	}

	private static String address(InstalledServer server) {
		return server.url().replaceAll(".*//|/.*", "");
	}

	/** Leads to the primary, like an address that moves with it. */
	DataSource dataSource() {
		return new MariaDbDataSource() {

			@Override
			public Connection getConnection() throws SQLException {
				return DriverManager.getConnection(MariaDbPair.this.primary.url());
			}

		};
	}

	/** Leads to both servers, through a proxy that can send queries to the replica. */
	DataSource splitting(BooleanSupplier splits) {
		return new SplittingProxy(this.primary.url(), this.replica.url(), (sql) -> splits.getAsBoolean());
	}

	private void follow() {
		String[] address = address(this.primary).split(":");
		execute(this.replica, "change master to master_host = '" + address[0] + "', master_port = " + address[1]
				+ ", master_user = 'root'", "start slave");
	}

	/** Waits until the replica has all that the primary has written. */
	void awaitReplica() {
		Map<String, String> written = read(this.primary, "show master status");
		String reached = read(this.replica, "select master_pos_wait('" + written.get("File") + "', "
				+ written.get("Position") + ", " + TestTimeouts.LIMIT.toSeconds() + ") as events")
			.get("events");
		if (reached == null || reached.equals("-1")) {
			throw new AssertionError("The replica does not follow: " + read(this.replica, "show slave status"));
		}
	}

	/** From now on, the replica misses what is written. */
	void lag() {
		if (read(this.replica, "show slave status").get("Slave_SQL_Running").equals("Yes")) {
			awaitReplica();
			execute(this.replica, "stop slave sql_thread");
		}
	}

	/**
	 * Lets the replica run for a while, which must not shorten its quarantine.
	 */
	void awaitUptime(Duration uptime) {
		Await.until("the replica has run for " + uptime,
				() -> Long.parseLong(read(this.replica, "show status like 'Uptime'").get("Value")),
				(seen) -> seen > uptime.toSeconds());
	}

	/** The primary crashes, and its replica takes over. */
	void failOver() {
		this.primary.crash();
		execute(this.replica, "stop slave", "reset slave all");
		InstalledServer former = this.primary;
		this.primary = this.replica;
		this.replica = former;
	}

	/** It comes back as the replica of the server that has taken over. */
	void restartFormerPrimary() {
		this.replica.restart();
		follow();
	}

	private static void execute(InstalledServer server, String... statements) {
		try (Connection connection = DriverManager.getConnection(server.url());
				Statement statement = connection.createStatement()) {
			for (String each : statements) {
				statement.execute(each);
			}
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static Map<String, String> read(InstalledServer server, String query) {
		try (Connection connection = DriverManager.getConnection(server.url());
				Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery(query)) {
			row.next();
			Map<String, String> result = new HashMap<>();
			for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
				result.put(row.getMetaData().getColumnLabel(i), row.getString(i));
			}
			return result;
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public void close() {
		this.primary.close();
		this.replica.close();
	}

}
