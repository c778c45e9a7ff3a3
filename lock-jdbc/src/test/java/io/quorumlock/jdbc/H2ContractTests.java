package io.quorumlock.jdbc;

import java.time.Instant;

import javax.sql.DataSource;

import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;

/**
 * The contract on H2 in memory.
 */
@Tag("once")
public class H2ContractTests extends DatabaseNodeContract {

	private static Instant clock = Instant.EPOCH;

	/** Called by H2. */
	public static Instant clock() {
		return clock;
	}

	@Override
	DataSource dataSource() {
		JdbcDataSource dataSource = new JdbcDataSource();
		dataSource.setURL("jdbc:h2:mem:contract;builtin_alias_override=true");
		return dataSource;
	}

	@Override
	void setClock(Instant now) {
		clock = now;
		execute("create alias if not exists current_timestamp for '" + H2ContractTests.class.getName() + ".clock'");
	}

}
