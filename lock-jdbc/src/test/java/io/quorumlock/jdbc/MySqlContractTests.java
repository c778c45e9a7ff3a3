package io.quorumlock.jdbc;

import javax.sql.DataSource;

import com.mysql.cj.jdbc.MysqlDataSource;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.Programs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * The contract on MySQL.
 */
@EnabledIf("isInstalled")
@Tag("once")
@Tag("slow")
class MySqlContractTests extends DatabaseNodeContract {

	private final InstalledServer server = InstalledServer.mySql("--skip-log-bin",
			"--innodb-flush-log-at-trx-commit=2");

	static boolean isInstalled() {
		return Programs.find("mysqld").isPresent();
	}

	static DataSource dataSource(String url) {
		MysqlDataSource dataSource = new MysqlDataSource();
		dataSource.setUrl(url);
		return dataSource;
	}

	@Override
	DataSource dataSource() {
		return dataSource(this.server.url());
	}

	@AfterAll
	void stop() {
		this.server.close();
	}

}
