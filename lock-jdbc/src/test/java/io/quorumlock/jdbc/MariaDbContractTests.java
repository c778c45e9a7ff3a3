package io.quorumlock.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.node.Decision;
import io.quorumlock.node.NodeRules;
import io.quorumlock.testkit.InstalledServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * The contract on MariaDB.
 */
@EnabledIf("isInstalled")
@Tag("once")
@Tag("slow")
class MariaDbContractTests extends DatabaseNodeContract {

	private final InstalledServer server = InstalledServer.mariaDb();

	static boolean isInstalled() {
		return InstalledServer.find("mariadbd").isPresent();
	}

	@Override
	DataSource dataSource() throws SQLException {
		return new MariaDbDataSource(this.server.url());
	}

	@Override
	SqlLeaseTables tables(Connection connection, NodeRules rules) {
		return new SqlLeaseTables(connection, Dialect.MARIADB, "lock_") {

			@Override
			public void publish(List<Decision.Message> messages) {
				MariaDbContractTests.this.publish(messages);
			}

		};
	}

	@AfterAll
	void stop() {
		this.server.close();
	}

}
