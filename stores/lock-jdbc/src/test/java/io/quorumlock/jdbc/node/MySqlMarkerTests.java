package io.quorumlock.jdbc.node;

import javax.sql.DataSource;

import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.junit.Installed;

/**
 * What MySQL notices.
 */
@Installed("mysqld")
class MySqlMarkerTests extends InnoDbMarkerContract {

	@Override
	InstalledServer startServer() {
		return InstalledServer.mySql("--disabled-storage-engines=MyISAM,MEMORY");
	}

	@Override
	DataSource dataSource(String url) {
		return MySqlContractTests.dataSource(url);
	}

}
