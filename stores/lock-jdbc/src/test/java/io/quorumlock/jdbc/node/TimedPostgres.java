package io.quorumlock.jdbc.node;

import java.sql.SQLException;

import io.quorumlock.node.NodeRules;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Gives the tests of a class one PostgreSQL database whose clock stands still. */
abstract class TimedPostgres {

	static final long GUARD = 30_000;

	static final NodeRules RULES = new NodeRules();

	static PostgresDatabase server;

	static TimedDatabase database;

	@BeforeAll
	static void start() throws SQLException {
		server = PostgresDatabase.create();
		database = new TimedDatabase(server.dataSource());
	}

	@AfterAll
	static void stop() throws SQLException {
		if (database != null) {
			database.close();
			server.close();
		}
	}

}
