package io.quorumlock.jdbc.node;

import java.sql.SQLException;

import javax.sql.DataSource;

import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * The contract on MariaDB.
 */
@Installed("mariadbd")
@Tag("gate")
class MariaDbContractTests extends DatabaseNodeContract {

	@Override
	DataSource dataSource() throws SQLException {
		return new MariaDbDataSource(SharedDatabases.mariaDb());
	}

}
