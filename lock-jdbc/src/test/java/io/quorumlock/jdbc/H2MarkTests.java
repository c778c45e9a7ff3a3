package io.quorumlock.jdbc;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testing.MarkContract;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What H2 notices of what developers do.
 */
@Tag("slow")
class H2MarkTests extends MarkContract {

	private static final LeaseRequest JOB = LeaseRequest.of("job");

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		return JdbcLocks.connect(settings, dataSource(store), JdbcNodeSettings.defaults());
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
		return List.of(sql(true, "truncate table lock_name"), sql(true, "delete from lock_session"),
				sql(true, "drop all objects"), sql(false, "analyze"));
	}

	private static Situation sql(boolean forgets, String sql) {
		return new Situation(sql, forgets, false, (store) -> execute(dataSource(store), sql));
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
	void fileIsTrustedIfAllInstancesHaveEndedAsTheyShould(@TempDir Path directory) throws InterruptedException {
		JdbcDataSource file = dataSource(directory.resolve("shop").toString());
		for (int i = 0; i < 2; i++) {
			try (QuorumLockManager locks = JdbcLocks.connect("shop", file)) {
				locks.acquire(JOB).close();
			}
		}
		execute(file, "insert into lock_instance select 'shop', 'killed', '1', expires_at - 1 from lock_instance");
		try (QuorumLockManager locks = JdbcLocks.connect("shop", file)) {
			assertThat(locks.health().toCompletableFuture().join().hasQuorum()).isFalse();
		}
	}

}
