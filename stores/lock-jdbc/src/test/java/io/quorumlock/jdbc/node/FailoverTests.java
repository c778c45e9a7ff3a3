package io.quorumlock.jdbc.node;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.quorumlock.QuarantineCause;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testing.MarkerContract;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A standby server that takes over knows none of the grants, and does not give them again
 * while somebody may still hold them.
 */
@RealTime
class FailoverTests extends MarkerContract {

	private PostgresServer primary;

	private PostgresServer standby;

	@BeforeEach
	void start() {
		this.primary = PostgresServer.start();
		this.standby = this.primary.standby();
	}

	@AfterEach
	void stop() {
		Stream.of(this.standby, this.primary).filter(Objects::nonNull).forEach(PostgresServer::close);
	}

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		PGSimpleDataSource dataSource = new PGSimpleDataSource();
		dataSource.setUrl(this.primary.url());
		dataSource.setServerNames(new String[] { "127.0.0.1", "127.0.0.1" });
		dataSource.setPortNumbers(new int[] { this.primary.port(), this.standby.port() });
		dataSource.setTargetServerType("primary");
		return JdbcLocks.connect(settings, dataSource, Managers.WITHOUT_ROLL_CALL);
	}

	@Override
	protected List<Situation> situations() {
		// The standby counts as emptied once it has run for a minute
		return List.of(new Situation("the standby is promoted", (store) -> failOver(), QuarantineCause.RESTARTED,
				QuarantineCause.EMPTIED));
	}

	@Test
	void quarantineEndsAfterALeaseTime() throws InterruptedException {
		requireQuarantineEndsAfterOutage(0, (store) -> failOver());
	}

	private void failOver() {
		this.primary.crash();
		this.standby.promote();
	}

}
