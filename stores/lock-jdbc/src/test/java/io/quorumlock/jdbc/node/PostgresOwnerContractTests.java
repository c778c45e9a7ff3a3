package io.quorumlock.jdbc.node;

import javax.sql.DataSource;

import io.quorumlock.testkit.ManagedPostgresUser;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.Tag;

/**
 * The contract on PostgreSQL, as a user that only owns its database.
 */
@Tag("slow")
class PostgresOwnerContractTests extends PostgresContractTests {

	@Override
	DataSource logIn(PostgresDatabase empty) {
		return ManagedPostgresUser.OWNER.createDatabase(empty);
	}

}
