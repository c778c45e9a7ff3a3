package io.quorumlock.jdbc.node;

import java.sql.SQLException;

import javax.sql.DataSource;

import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.junit.Installed;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * What MariaDB notices.
 */
@Installed("mariadbd")
class MariaDbMarkerTests extends InnoDbMarkerContract {

	@Override
	InstalledServer startServer() {
		return InstalledServer.mariaDb("--enforce-storage-engine=InnoDB", "--sql-mode=NO_ENGINE_SUBSTITUTION");
	}

	@Override
	DataSource dataSource(String url) throws SQLException {
		return new MariaDbDataSource(url);
	}

}
