package io.quorumlock.jdbc.node;

import java.util.List;

import io.quorumlock.QuarantineCause;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.node.Operation;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A planned switchover of PostgreSQL whose tables are logged, so that the standby server
 * has their rows. Each standby server is the primary of the next test.
 */
class PostgresSwitchTests extends ServerSwitchContract {

	private static final int UNLOGGED = 200;

	private PostgresServer primary;

	private PostgresServer standby;

	private MovingAddress address;

	@BeforeAll
	void start() {
		this.primary = PostgresServer.start();
		this.address = new MovingAddress(this.primary.url());
	}

	@AfterAll
	void stop() {
		closeStandby();
		if (this.primary != null) {
			this.primary.close();
		}
	}

	private void closeStandby() {
		if (this.standby != null) {
			this.standby.close();
			this.standby = null;
		}
	}

	@Override
	void prepare(String prefix) {
		if (!prefix.equals(tables(UNLOGGED).tablePrefix())) {
			this.primary.execute(Schema.script(Dialect.POSTGRESQL, prefix).replace("unlogged ", ""));
		}
	}

	@Override
	protected List<Situation> situations() {
		return List.of(
				new Situation("a standby server takes over, and makes a checkpoint", (store) -> switchOver(),
						QuarantineCause.RESTARTED)
					.withStandby((store) -> startNewStandby()),
				// Its last checkpoint is as close to its start as that of a quick restart
				new Situation("a standby server takes over, and has made no checkpoint",
						(store) -> switchOverBeforeCheckpoint(), QuarantineCause.RESTARTED)
					.withStandby((store) -> startNewStandby()));
	}

	/** It starts after the tables were first used, as a restarted server would have. */
	private void startNewStandby() {
		closeStandby();
		standby();
	}

	/** A standby server refuses to read these tables at all. */
	@Test
	void instanceWhoseQueriesOfUnloggedTablesReachAReplicaIsRefused() throws InterruptedException {
		requireRefusalOfSplitting(UNLOGGED);
	}

	/**
	 * Pgpool-II sends a query to the primary if it names an unlogged table or has
	 * effects. The standby server has been running for longer than the lease when the
	 * primary is restarted.
	 */
	@Test
	void startOfTheStandbyServerIsNotTakenForThatOfThePrimary() {
		JdbcNodeSettings tables = tables(UNLOGGED + 1);
		JdbcLocks.connect(shortLeases("direct"), this.primary.dataSource(), tables).close();
		startNewStandby();
		letPass(SHORT_LEASE);
		this.primary.stop();
		this.primary.restart();
		// It can no longer prove that it has lost nothing
		this.primary.execute("checkpoint");
		SplittingProxy proxy = new SplittingProxy(primaryUrl(), standby(),
				(sql) -> !sql.contains(tables.tablePrefix()) && !sql.contains("pg_notify"));
		try (DatabaseClient client = new DatabaseClient(proxy, tables).connected()) {
			client.answers(new Operation.QueryStatus(1));
		}
		assertThat(this.primary
			.query("select (started_at / 1e6 - extract(epoch from pg_postmaster_start_time()))::int from "
					+ tables.tablePrefix() + "node where id = 1"))
			.as("the seconds from the start of the primary to that of the quarantine")
			.containsExactly("0");
	}

	@Override
	MovingAddress address() {
		return this.address;
	}

	@Override
	String primaryUrl() {
		return this.primary.url();
	}

	@Override
	String standby() {
		if (this.standby == null) {
			this.standby = this.primary.standby();
		}
		return this.standby.url();
	}

	@Override
	void awaitStandby() {
		String written = this.primary.query("select pg_current_wal_flush_lsn()").get(0);
		Await.until("the standby server has caught up",
				() -> !this.standby.query("select 1 where pg_last_wal_replay_lsn() >= '" + written + "'").isEmpty());
	}

	@Override
	void switchOver() {
		switchOver(() -> this.standby.execute("checkpoint"));
	}

	/** With so many pages to write, the checkpoint after the promotion takes minutes. */
	private void switchOverBeforeCheckpoint() {
		this.primary.execute("create table filler as select generate_series(1, 300000)");
		switchOver(() -> {
		});
	}

	/** The former primary renews leases until the moment in which the address moves. */
	private void switchOver(Runnable afterPromotion) {
		awaitStandby();
		this.standby.promote();
		afterPromotion.run();
		this.address.moveTo(this.standby.url());
		this.primary.close();
		this.primary = this.standby;
		this.standby = null;
	}

}
