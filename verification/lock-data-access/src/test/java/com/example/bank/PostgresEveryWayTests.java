package com.example.bank;

import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The table of the ways to take a lock, on PostgreSQL. */
@Tag("gate")
class PostgresEveryWayTests extends EveryWayContract {

	PostgresEveryWayTests() {
		super("PostgreSQL");
	}

	@Override
	String newDatabase() {
		return PostgresDatabase.create().url();
	}

	@Test
	void namingTheTransactionManagerHelps() {
		remedyHelps("annotated", Situation.TWO_MANAGERS, "@Transactional name the manager", "transactional", null);
		remedyHelps("leaderOnly", Situation.TWO_MANAGERS, "@Transactional name the manager", "transactionalLeaderOnly",
				null);
	}

}
