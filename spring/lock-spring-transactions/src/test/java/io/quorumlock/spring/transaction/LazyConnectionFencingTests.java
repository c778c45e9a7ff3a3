package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;

import org.junit.jupiter.api.Test;

import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What the fence assumes about Spring's lazy proxy, although Spring does not promise it.
 */
class LazyConnectionFencingTests {

	@Test
	void connectionSaysThatItHasNoTargetUntilItsFirstStatement() throws SQLException {
		try (Connection lazy = new LazyConnectionDataSourceProxy(new DriverManagerDataSource("jdbc:h2:mem:"))
			.getConnection()) {
			assertThat(LazyConnectionFencing.lacksTarget(lazy)).isTrue();
			lazy.setAutoCommit(false);
			assertThat(LazyConnectionFencing.lacksTarget(lazy)).isTrue();
			lazy.createStatement().close();
			assertThat(LazyConnectionFencing.lacksTarget(lazy)).isFalse();
		}
	}

}
