package io.quorumlock.jdbc;

import java.sql.SQLException;

import javax.sql.DataSource;

import io.quorumlock.testkit.InstalledServer;
import org.junit.jupiter.api.condition.EnabledIf;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * What MariaDB notices.
 */
@EnabledIf("io.quorumlock.jdbc.MariaDbContractTests#isInstalled")
class MariaDbMarkTests extends InnoDbMarkContract {

	@Override
	InstalledServer startServer() {
		return InstalledServer.mariaDb("--enforce-storage-engine=InnoDB", "--sql-mode=NO_ENGINE_SUBSTITUTION");
	}

	@Override
	DataSource dataSource(String url) throws SQLException {
		return new MariaDbDataSource(url);
	}

}
