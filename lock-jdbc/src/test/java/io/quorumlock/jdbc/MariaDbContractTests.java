package io.quorumlock.jdbc;

import java.sql.SQLException;

import javax.sql.DataSource;

import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.Programs;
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
		return Programs.find("mariadbd").isPresent();
	}

	@Override
	DataSource dataSource() throws SQLException {
		return new MariaDbDataSource(this.server.url());
	}

	@AfterAll
	void stop() {
		this.server.close();
	}

}
