package io.quorumlock.verification.pools;

import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.jdbc.Applications;
import io.quorumlock.spring.datasource.Wrapper;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests when an application gives back the connection that the locks have borrowed. */
@Tag("gate")
class BorrowedConnectionTests {

	@Test
	void borrowedConnectionIsGivenUpBeforeTheApplicationClosesItsPool() {
		AtomicInteger inUse = new AtomicInteger(-1);
		try (HikariDataSource pool = hikari("jdbc:h2:mem:shutdown")) {
			class Closing extends Wrapper.Hiding implements AutoCloseable {

				Closing() {
					super(pool);
				}

				@Override
				public void close() {
					inUse.set(pool.getMaximumPoolSize() - 2);
				}

			}
			Closing wrapper = new Closing();
			Applications.withoutDataSource().withBean(DataSource.class, () -> wrapper).run((context) -> {
				context.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close();
				assertThat(pool.getMaximumPoolSize()).isEqualTo(3);
			});
			assertThat(inUse).hasValue(0);
		}
	}

	private static HikariDataSource hikari(String url) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		pool.setMinimumIdle(0);
		pool.setMaximumPoolSize(2);
		pool.setConnectionTimeout(TestTimeouts.MILLIS);
		return pool;
	}

}
