package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.spring.boot.ForeignField;
import io.quorumlock.spring.boot.IncompatibleLibraryWarning;
import io.quorumlock.spring.boot.RenamingExtension;
import io.quorumlock.spring.fake.Warnings;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What happens if a later version of a pool lacks a field or a method. */
@ExtendWith(RenamingExtension.class)
class ChangedPoolTests {

	@ParameterizedTest
	@CsvSource({ "com.zaxxer., nothingAtAll, 0", "com.zaxxer., hikariPool, 1", "com.zaxxer., cancelLeakTask, 1" })
	void poolThatCannotSetAConnectionAsideIsReportedOnce(String prefix, String name, int count) throws SQLException {
		try (Warnings warnings = new Warnings(IncompatibleLibraryWarning.class);
				HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl("jdbc:h2:mem:");
			for (int i = 0; i < 2; i++) {
				try (Connection borrowed = pool.getConnection();
						Connection pinned = PinnedConnection.keep(borrowed, () -> {
						})) {
					assertThat(pinned == null).isEqualTo(count > 0);
				}
			}
			assertThat(warnings.messages()).hasSize(count)
				.allSatisfy((warning) -> assertThat(warning).contains(ForeignField.PINNING_LOSS, name,
						IncompatibleLibraryWarning.REMEDY));
		}
	}

}
