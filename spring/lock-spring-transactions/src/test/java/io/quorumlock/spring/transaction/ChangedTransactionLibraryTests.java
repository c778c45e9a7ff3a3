package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

import io.quorumlock.spring.boot.IncompatibleLibraryWarning;
import io.quorumlock.spring.boot.RenamingExtension;
import io.quorumlock.spring.fake.Warnings;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

import static org.assertj.core.api.Assertions.assertThat;

/** What happens if a later version of a library lacks something that a fence uses. */
@ExtendWith(RenamingExtension.class)
class ChangedTransactionLibraryTests {

	@ParameterizedTest
	@CsvSource({ "org.springframework.jdbc., nothingAtAll, 0", "org.springframework.jdbc., Lazy Connection, 1" })
	void lazyProxyThatHidesItsStateIsReportedOnce(String prefix, String name, int count) throws SQLException {
		DataSource lazy = new LazyConnectionDataSourceProxy(new DriverManagerDataSource("jdbc:h2:mem:"));
		try (Warnings warnings = new Warnings(IncompatibleLibraryWarning.class);
				Connection connection = lazy.getConnection()) {
			for (int i = 0; i < 2; i++) {
				LazyConnectionFencing.beforeFirstStatement(lazy, connection, () -> {
				});
			}
			assertThat(warnings.messages()).hasSize(count).allMatch((warning) -> warning.contains("tenant"));
		}
	}

}
