package io.quorumlock.jdbc.fence;

import java.sql.SQLException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PortableFailures}. The states of SQL Server are those that
 * {@code SQLServerException} of its driver makes, with and without {@code xopenStates}.
 */
class PortableFailuresTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			SQLSERVER | 40001 | 1205  | conflict
			SQLSERVER | 42000 | 1205  | conflict
			SQLSERVER | S0002 | 3960  | conflict
			SQLSERVER | 42000 | 3960  | conflict
			SQLSERVER | S0005 | 1222  | timeout
			SQLSERVER | 42000 | 1222  | timeout
			SQLSERVER | S0002 | 208   | table
			SQLSERVER | 42S22 | 207   | table
			SQLSERVER | S0005 | 229   | table
			SQLSERVER | 42000 | 9002  | other
			ORACLE    | 72000 | 8177  | conflict
			ORACLE    | 61000 | 60    | conflict
			ORACLE    | 42000 | 942   | table
			ORACLE    | 42000 | 1950  | quota
			DERBY     | 40XL1 | 30000 | timeout
			DERBY     | 40001 | 30000 | conflict
			STANDARD  | 42P01 | 0     | table
			STANDARD  | S0002 | 3960  | other
			""")
	void failureHasOneMeaning(PortableVendor vendor, String state, int code, String meaning) {
		SQLException failure = PortableFailures.translate(new SQLException("failed", state, code), vendor, "fence");
		assertThat(PortableFailures.isConflict(failure)).isEqualTo(meaning.equals("conflict"));
		assertThat(FenceBlockerFinder.isTimeout(failure)).isEqualTo(meaning.equals("timeout"));
		assertThat(failure instanceof UnreachableFenceException).isEqualTo(meaning.equals("table"));
		assertThat(failure.getMessage().contains("quota")).isEqualTo(meaning.equals("quota"));
	}

}
