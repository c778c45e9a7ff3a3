package io.quorumlock.jdbc.node;

import java.util.List;

import javax.sql.DataSource;

import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeVote;
import io.quorumlock.QuarantineCause;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testing.MarkerContract;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What PostgreSQL notices of what administrators do to its tables. For the server itself,
 * see {@link PostgresRestartTests} and {@link FailoverTests}.
 */
@Tag("slow")
class PostgresMarkerTests extends MarkerContract {

	private static PostgresDatabase database;

	@BeforeAll
	static void start() {
		database = PostgresDatabase.create();
	}

	@AfterAll
	static void stop() {
		if (database != null) {
			database.close();
		}
	}

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		return Managers.connect(settings, database, "s" + store);
	}

	/** A migration may drop them during a rolling update. */
	@Test
	void newInstanceThatCreatesTheTablesNoticesOthers() throws InterruptedException {
		requireGuardOfNewInstance(100, () -> database.execute("drop schema s100 cascade; create schema s100"));
	}

	/** Its tables have the same names as those that the neighbor is using. */
	@Test
	void newApplicationOnTheSameServerDoesNotWait() throws InterruptedException {
		database.execute("create schema next");
		PGSimpleDataSource otherSchema = new PGSimpleDataSource();
		otherSchema.setUrl(database.url() + "&currentSchema=next");
		try (PostgresDatabase otherDatabase = PostgresDatabase.create();
				QuorumLockManager neighbor = Managers.connect(database.dataSource())) {
			neighbor.acquire(LeaseRequest.of("job")).close();
			for (DataSource own : List.of(otherSchema, otherDatabase.dataSource())) {
				try (QuorumLockManager next = Managers.connect(own)) {
					assertThat(ask(next, LeaseRequest.of("job"))).isEqualTo(NodeVote.Vote.GRANTED);
				}
			}
		}
	}

	@Test
	@RealTime
	void quarantineEndsAfterALeaseTime() {
		requireQuarantineEnds(200, (store) -> execute(store, "truncate lock_name"));
		requireQuarantineEnds(201, PostgresMarkerTests::restore);
	}

	@Override
	protected List<Situation> situations() {
		QuarantineCause emptied = QuarantineCause.EMPTIED;
		// Without its row of the node, a server that started a moment ago assumes a crash
		QuarantineCause[] blank = { emptied, QuarantineCause.RESTARTED };
		return List.of(sql("truncate lock_name", emptied), sql("delete from lock_name", emptied),
				sql("truncate lock_session", emptied), sql("delete from lock_session", emptied),
				sql("truncate lock_name, lock_session, lock_node", blank),
				sql("truncate lock_name, lock_session, lock_node, lock_usage, lock_instance", blank),
				sql("drop table lock_name", emptied),
				sql("drop table lock_name, lock_session, lock_node, lock_usage, lock_instance", blank),
				new Situation("rows are restored", PostgresMarkerTests::restore, QuarantineCause.RESTORED),
				sql("reindex table lock_name"), sql("cluster lock_name using lock_name_pkey"));
	}

	private static Situation sql(String sql, QuarantineCause... causes) {
		return new Situation(sql, (store) -> execute(store, sql), causes);
	}

	private static void execute(int store, String sql) {
		database.execute("set search_path = s" + store + "; " + sql);
	}

	/** As from a dump that was made before the lock was taken. */
	private static void restore(int store) {
		for (String table : List.of("lock_name", "lock_session", "lock_node")) {
			execute(store,
					"create temp table old as select * from " + table + " t where to_jsonb(t) ->> 'lease' is null; "
							+ "truncate " + table + "; insert into " + table + " select * from old");
		}
	}

}
