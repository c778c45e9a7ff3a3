package io.quorumlock.jdbc.node;

import javax.sql.DataSource;

import io.quorumlock.testkit.Cases;
import org.h2.jdbcx.JdbcDataSource;

/**
 * The contract on H2 in memory.
 */
class H2ContractTests extends DatabaseNodeContract {

	@Override
	DataSource dataSource() {
		JdbcDataSource dataSource = new JdbcDataSource();
		dataSource.setURL("jdbc:h2:mem:contract");
		return dataSource;
	}

	@Override
	int percentOfSequences() {
		return Cases.count(2, 100);
	}

}
