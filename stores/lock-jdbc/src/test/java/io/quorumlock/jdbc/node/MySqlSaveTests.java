package io.quorumlock.jdbc.node;

import java.sql.SQLException;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Saves also work on a server that refuses to edit the values in one statement. */
@Installed("mysqld")
@Tag("slow")
class MySqlSaveTests {

	private static final SessionId ANN = new SessionId("ann");

	private static final long LONG = TestTimeouts.LEASE_TIME.toMillis();

	private static final String EDIT = "regexp_replace";

	private final RecordedStatements statements = new RecordedStatements();

	@Test
	void savesWorkWithoutBackslashEscapes() throws SQLException {
		saveThreeTimes("&sessionVariables=sql_mode='NO_BACKSLASH_ESCAPES'");
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource({ "unknown function, 42000, 1305, 1", "too much work, HY000, 3699, 1", "deadlock, 40001, 1213, 4",
			"locked row, HY000, 1205, 4" })
	void statementIsRepeatedOnlyAfterAPassingFailure(String reason, String state, int code, int tries)
			throws SQLException {
		this.statements.failNext(EDIT, new SQLException(reason, state, code));
		saveThreeTimes("");
		assertThat(this.statements.executed()).filteredOn((each) -> each.contains(EDIT)).hasSize(tries);
	}

	private void saveThreeTimes(String options) throws SQLException {
		try (DatabaseClient client = new DatabaseClient(
				this.statements.of(MySqlContractTests.dataSource(SharedDatabases.mySql() + options)))
			.connected()) {
			long token = Tokens.now();
			client.answers(new Operation.Open(ANN, LONG, "ann", "replies"),
					new Operation.Acquire(ANN, 1, "job", token, 1, false));
			for (int i = 0; i < 3; i++) {
				SavedValue value = new SavedValue(token, i, "a\\b\n" + i);
				assertThat(client.answers(new Operation.SaveValue(ANN, 1, "job", "page" + i % 2, value, LONG)))
					.containsExactly(new Answer.Ok());
				assertThat(client.answers(new Operation.QueryValue("job", "page" + i % 2)))
					.map((answer) -> ((Answer.Saved) answer).value())
					.containsExactly(value);
			}
		}
	}

}
