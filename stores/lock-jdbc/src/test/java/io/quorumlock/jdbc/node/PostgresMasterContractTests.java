package io.quorumlock.jdbc.node;

import javax.sql.DataSource;

import io.quorumlock.testkit.ManagedPostgresUser;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.Tag;

/**
 * The contract on PostgreSQL, as the master user of a managed service.
 */
@Tag("slow")
class PostgresMasterContractTests extends PostgresContractTests {

	@Override
	DataSource logIn(PostgresDatabase empty) {
		return ManagedPostgresUser.MASTER.createDatabase(empty);
	}

}
