package io.quorumlock.spring.transaction;

import io.quorumlock.jdbc.fence.PortableFence;
import io.quorumlock.testkit.PortableEngine;
import org.junit.jupiter.api.Tag;

/**
 * The portable statements on a database that has snapshots, and that aborts a transaction
 * after a failed statement.
 */
@Tag("slow")
class SerializablePostgresFenceTests extends PortableFenceContract {

	SerializablePostgresFenceTests() {
		super(PortableEngine.POSTGRES_SERIALIZABLE);
	}

	@Override
	PortableFence portableFence() {
		return fenceForAllDatabases();
	}

}
