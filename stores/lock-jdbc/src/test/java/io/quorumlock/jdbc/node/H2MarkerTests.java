package io.quorumlock.jdbc.node;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeVote;
import io.quorumlock.QuarantineCause;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testing.MarkerContract;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.RealTime;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What H2 notices of what developers do.
 */
class H2MarkerTests extends MarkerContract {

	private static final LeaseRequest JOB = LeaseRequest.of("job");

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		return Managers.connect(settings, dataSource(store));
	}

	private static JdbcDataSource dataSource(int store) {
		return dataSource("mem:marks" + store + ";DB_CLOSE_DELAY=-1");
	}

	private static JdbcDataSource dataSource(String database) {
		JdbcDataSource dataSource = new JdbcDataSource();
		dataSource.setURL("jdbc:h2:" + database);
		return dataSource;
	}

	@Override
	protected List<Situation> situations() {
		return List.of(sql("truncate table lock_name", QuarantineCause.EMPTIED),
				sql("delete from lock_session", QuarantineCause.EMPTIED),
				sql("drop all objects", QuarantineCause.EMPTIED), sql("analyze"));
	}

	@Test
	@RealTime
	void quarantineEndsAfterALeaseTime() {
		requireQuarantineEnds(200, (store) -> execute(dataSource(store), "truncate table lock_name"));
	}

	private static Situation sql(String sql, QuarantineCause... causes) {
		return new Situation(sql, (store) -> execute(dataSource(store), sql), causes);
	}

	private static void execute(JdbcDataSource dataSource, String sql) {
		try (Connection connection = dataSource.getConnection(); Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Test
	void fileIsTrustedIfAllInstancesHaveEndedAsTheyShould(@TempDir Path directory) throws SQLException {
		JdbcDataSource file = dataSource(directory.resolve("shop").toString());
		for (int i = 0; i < 2; i++) {
			try (QuorumLockManager locks = Managers.connect(file)) {
				assertThat(ask(locks, JOB)).isEqualTo(NodeVote.Vote.GRANTED);
			}
			awaitClosed(file);
		}
		execute(file, "insert into lock_instance select 'shop', 'killed', '1', expires_at - 1 from lock_instance");
		try (QuorumLockManager locks = Managers.connect(file)) {
			assertThat(ask(locks, JOB)).isEqualTo(NodeVote.Vote.QUARANTINED);
		}
		awaitClosed(file);
	}

	/** A manager waits only a second for its connection to close. */
	private static void awaitClosed(JdbcDataSource file) throws SQLException {
		try (Connection last = file.getConnection(); Statement statement = last.createStatement()) {
			Await.until("no other connection is open", () -> {
				try (ResultSet others = statement
					.executeQuery("select 1 from information_schema.sessions where session_id <> session_id()")) {
					return !others.next();
				}
				catch (SQLException ex) {
					throw new IllegalStateException(ex);
				}
			});
		}
	}

}
