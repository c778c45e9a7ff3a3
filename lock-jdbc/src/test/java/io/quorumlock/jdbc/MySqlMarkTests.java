package io.quorumlock.jdbc;

import javax.sql.DataSource;

import io.quorumlock.testkit.InstalledServer;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * What MySQL notices.
 */
@EnabledIf("io.quorumlock.jdbc.MySqlContractTests#isInstalled")
class MySqlMarkTests extends InnoDbMarkContract {

	@Override
	InstalledServer startServer() {
		return InstalledServer.mySql("--disabled-storage-engines=MyISAM,MEMORY");
	}

	@Override
	DataSource dataSource(String url) {
		return MySqlContractTests.dataSource(url);
	}

}
