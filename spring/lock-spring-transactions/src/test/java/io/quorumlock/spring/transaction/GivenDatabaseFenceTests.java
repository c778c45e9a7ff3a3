package io.quorumlock.spring.transaction;

import io.quorumlock.jdbc.fence.PortableFence;
import io.quorumlock.testkit.PortableEngine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** The portable fence on the database of a user. The gate leaves this class out. */
@Tag("slow")
@EnabledIfEnvironmentVariable(named = "LOCK_CHECK_URL", matches = ".+")
class GivenDatabaseFenceTests extends PortableFenceContract {

	GivenDatabaseFenceTests() {
		super(PortableEngine.GIVEN);
	}

	@Override
	PortableFence portableFence() {
		return fenceForAllDatabases();
	}

}
