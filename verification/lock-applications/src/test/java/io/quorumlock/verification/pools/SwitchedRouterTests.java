package io.quorumlock.verification.pools;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.spring.autoconfigure.jdbc.Applications;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.datasource.DelegatingDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests an application whose router switches to a pool for another database. */
class SwitchedRouterTests {

	@Test
	@Tag("slow")
	void locksLeaveTheFormerDatabaseWhenItsPoolIsClosed() {
		try (PostgresDatabase blue = PostgresDatabase.create();
				PostgresDatabase green = PostgresDatabase.create();
				HikariDataSource first = hikari(blue.url());
				HikariDataSource second = hikari(green.url())) {
			AtomicReference<HikariDataSource> current = new AtomicReference<>(first);
			DataSource router = wrapper(first, current);
			Applications.withoutDataSource().withBean(DataSource.class, () -> router).run((context) -> {
				LockManager locks = context.getBean(LockManager.class);
				locks.acquire(LeaseRequest.of("before")).close();
				current.getAndSet(second).close();
				// The new database begins in quarantine
				assertThatExceptionOfType(QuorumUnavailableException.class)
					.isThrownBy(() -> locks.acquire(LeaseRequest.of("after").withWaitTime(Duration.ZERO)));
				assertThat(blue.query("select name from lock_name").toString()).contains("before")
					.doesNotContain("after");
				Await.until("the locks have moved",
						() -> !green.query("select 1 from pg_tables where tablename = 'lock_name'").isEmpty());
			});
		}
	}

	private static DataSource wrapper(DataSource visible, AtomicReference<HikariDataSource> current) {
		return new DelegatingDataSource(visible) {
			@Override
			public Connection getConnection() throws SQLException {
				return current.get().getConnection();
			}
		};
	}

	private static HikariDataSource hikari(String url) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		pool.setMaximumPoolSize(1);
		return pool;
	}

}
