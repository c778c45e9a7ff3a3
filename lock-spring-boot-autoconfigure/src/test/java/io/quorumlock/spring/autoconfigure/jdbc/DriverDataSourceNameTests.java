package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.Map;
import java.util.Objects;

import io.quorumlock.testkit.PostgresDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** What {@code pg_stat_activity} calls the connections to {@code lock.jdbc.url}. */
class DriverDataSourceNameTests {

	@Test
	void connectionIsNamedUnlessItsUrlHasAName() {
		try (PostgresDatabase postgres = PostgresDatabase.create()) {
			assertThat(nameAt(postgres.url())).isEqualTo("quorum-lock");
			assertThat(nameAt(postgres.url() + "&ApplicationName=shop")).isEqualTo("shop");
		}
	}

	private static @Nullable String nameAt(String url) {
		DriverDataSource dataSource = DriverDataSource.find(new JdbcUrl(url, Map.of()),
				DriverDataSource.class.getClassLoader());
		return new JdbcTemplate(Objects.requireNonNull(dataSource))
			.queryForObject("select application_name from pg_stat_activity where pid = pg_backend_pid()", String.class);
	}

}
