package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.jdbc.node.TimedDatabase;
import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.worker.WorkerConnection.Purged;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Names that nobody needs are removed, and leave their fences behind.
 */
class UnusedNamesTests {

	private static final SessionId ANN = new SessionId("ann");

	@Test
	void unusedNamesAreRemovedPageByPage() throws SQLException {
		JdbcDataSource dataSource = new JdbcDataSource();
		dataSource.setURL("jdbc:h2:mem:");
		try (TimedDatabase database = new TimedDatabase(dataSource)) {
			Connection connection = database.connection();
			SqlLeaseTables tables = new SqlLeaseTables(connection, Dialect.H2, "lock_");
			LeaseStore store = new LeaseStore(tables, new NodeRules());
			long old = database.nowMicros() - 61_000_000;
			store.run(List.of(new Operation.QueryStatus(0), new Operation.Open(ANN, 30_000, "ann", "replies")), 1);
			for (int i = 0; i < 700; i++) {
				assertThat(acquireAndRelease(store, "old" + i, old + i)).isEqualTo(new Answer.Granted());
			}
			acquireAndRelease(store, "recent", old + 10_000_000);
			store.run(List.of(new Operation.Acquire(ANN, 2, "held", old, 1, false)), 1);
			Purged page = tables.unusedRows().purgeNames("");
			assertThat(page.hadMany()).isTrue();
			assertThat(tables.unusedRows().purgeNames(page.next()).next()).isEmpty();
			assertThat(names(connection)).containsExactly("", "held", "recent");
			assertThat(acquireAndRelease(store, "old5", old + 699)).isEqualTo(new Answer.Stale(old + 699));
			assertThat(acquireAndRelease(store, "old5", old + 700)).isEqualTo(new Answer.Granted());
		}
	}

	private static Answer acquireAndRelease(LeaseStore store, String name, long token) throws SQLException {
		return store
			.run(List.of(new Operation.Acquire(ANN, 1, name, token, 1, false), new Operation.Release(ANN, 1, name)), 1)
			.get(0);
	}

	private static List<String> names(Connection connection) throws SQLException {
		List<String> names = new ArrayList<>();
		try (Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery("select name from lock_name order by name")) {
			while (rows.next()) {
				names.add(rows.getString(1));
			}
		}
		return names;
	}

}
