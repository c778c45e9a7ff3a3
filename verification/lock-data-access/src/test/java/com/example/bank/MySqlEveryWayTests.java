package com.example.bank;

import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The table of the ways to take a lock, on MySQL with its default isolation level. */
@Tag("slow")
@Installed("mysqld")
class MySqlEveryWayTests extends EveryWayContract {

	MySqlEveryWayTests() {
		super("MySQL");
	}

	@Override
	String newDatabase() {
		return SharedDatabases.mySql();
	}

	@Test
	void remediesForASnapshotHelp() {
		remedyHelps("run", Situation.READ_IN_TRANSACTION, "READ COMMITTED", "run", Situation.READ_COMMITTED);
		remedyHelps("run", Situation.READ_IN_TRANSACTION, "before the transaction begins", "run", Situation.READ_FIRST);
	}

}
