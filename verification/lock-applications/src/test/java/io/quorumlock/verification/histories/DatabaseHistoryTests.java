package io.quorumlock.verification.histories;

import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

/** Seeded histories on the relational databases. */
@RealTime
@OpenEnded
class DatabaseHistoryTests {

	@Test
	void historiesOnPostgresAreSafeAndServeNoWorseThanTheLastRelease() throws InterruptedException {
		Search.run(7, StoreKind.POSTGRESQL);
	}

	@Test
	@Installed("mariadbd")
	void historiesOnMariaDbAreSafeAndServeNoWorseThanTheLastRelease() throws InterruptedException {
		Search.run(6, StoreKind.MARIADB);
	}

	@Test
	@Installed("mysqld")
	void historiesOnMySqlAreSafeAndServeNoWorseThanTheLastRelease() throws InterruptedException {
		Search.run(5, StoreKind.MYSQL);
	}

}
