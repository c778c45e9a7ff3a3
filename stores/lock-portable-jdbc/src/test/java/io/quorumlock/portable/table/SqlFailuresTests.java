package io.quorumlock.portable.table;

import java.sql.SQLException;

import io.quorumlock.store.LockStoreException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The states and codes of Oracle and SQL Server are assumed: no such server has sent them
 * here.
 */
class SqlFailuresTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			08006 | 0     |           | true  | no connection
			57P01 | 0     |           | true  | no connection
			25006 | 0     |           | true  | read-only
			72000 | 16000 | ORA-16000 | true  | read-only
			S0002 | 3906  |           | true  | read-only
			S0001 | 40613 |           | true  | has reported an error
			40XL1 | 30000 |           | true  | has reported an error
			S0002 | 208   |           | false | has reported an error
			42000 | 942   | ORA-00942 | false | has reported an error
			42000 | 1950  | ORA-01950 | false | quota
			HY000 | 1017  |           | false | has reported an error
			28P01 | 0     |           | false | refused the login
			72000 | 1017  | ORA-01017 | false | refused the login
			S0001 | 18456 |           | false | refused the login
			""")
	void failureIsExplainedWithoutItsMessage(String state, int code, String message, boolean mayPass, String reason) {
		SQLException failure = new SQLException(message + " p1anted", state, code);
		assertThat(SqlFailures.mayPass(failure)).isEqualTo(mayPass);
		LockStoreException explained = SqlFailures.explain(failure);
		assertThat(explained).hasMessageContainingAll(reason, state).hasMessageNotContaining("p1anted");
		assertThat(explained.isOutage()).isEqualTo(!reason.matches("refused the login|quota"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			61000 | 60        | ORA-00060                   | true
			HY000 | 60        |                             | false
			HY000 | 335544382 | cannot update erased record | true
			HY000 | 335544382 | another error               | false
			22000 | 335544348 |                             | true
			""")
	void conflictWithoutAStandardStateIsRecognized(String state, int code, String message, boolean isRolledBack) {
		assertThat(SqlFailures.isRolledBack(new SQLException(message, state, code))).isEqualTo(isRolledBack);
	}

}
