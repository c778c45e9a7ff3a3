package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import io.quorumlock.QuarantineCause;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.GaleraPair;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/**
 * A Galera cluster of two nodes, of which one takes the writes. The nodes have the same
 * server id, and here also the same host name.
 */
@Installed("mariadbd")
class GaleraTests extends ServerSwitchContract {

	private GaleraPair cluster;

	private InstalledServer writer;

	private InstalledServer other;

	private MovingAddress address;

	@BeforeAll
	void start() {
		this.cluster = GaleraPair.start();
		this.writer = this.cluster.nodes().get(0);
		this.other = this.cluster.nodes().get(1);
		this.address = new MovingAddress(this.writer.url());
	}

	@AfterAll
	void stop() {
		if (this.cluster != null) {
			this.cluster.close();
		}
	}

	@Override
	protected List<Situation> situations() {
		// The nodes may have created their tables in different seconds
		return List
			.of(new Situation("the address moves to the other node", (store) -> switchOver(), QuarantineCause.REPLICA,
					QuarantineCause.RESTARTED, QuarantineCause.RESTORED)
				.withStandby((store) -> standby()));
	}

	@Override
	MovingAddress address() {
		return this.address;
	}

	@Override
	String primaryUrl() {
		return this.writer.url();
	}

	@Override
	String standby() {
		return this.other.url();
	}

	@Override
	void awaitStandby() {
		long written = lastCommitted(this.writer);
		Await.until("the other node has caught up", () -> lastCommitted(this.other), (seen) -> seen >= written);
	}

	private static long lastCommitted(InstalledServer node) {
		try (Connection connection = DriverManager.getConnection(node.url().replaceAll("&create.*", ""));
				Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery("show status like 'wsrep_last_committed'")) {
			row.next();
			return row.getLong("Value");
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	void switchOver() {
		awaitStandby();
		InstalledServer former = this.writer;
		this.writer = this.other;
		this.other = former;
		this.address.moveTo(primaryUrl());
	}

}
