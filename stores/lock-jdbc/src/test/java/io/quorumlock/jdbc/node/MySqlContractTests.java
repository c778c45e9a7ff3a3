package io.quorumlock.jdbc.node;

import javax.sql.DataSource;

import com.mysql.cj.jdbc.MysqlDataSource;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;

/**
 * The contract on MySQL.
 */
@Installed("mysqld")
@Tag("gate")
class MySqlContractTests extends DatabaseNodeContract {

	static DataSource dataSource(String url) {
		MysqlDataSource dataSource = new MysqlDataSource();
		dataSource.setUrl(url);
		return dataSource;
	}

	@Override
	DataSource dataSource() {
		return dataSource(SharedDatabases.mySql());
	}

	/** MySQL takes three times as long for a sequence as the other servers. */
	@Override
	int percentOfSequences() {
		return 2;
	}

}
