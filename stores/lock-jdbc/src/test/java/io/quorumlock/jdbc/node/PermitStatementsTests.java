package io.quorumlock.jdbc.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The search for a free permit takes a few statements, however many permits are held.
 */
@Tag("gate")
class PermitStatementsTests {

	private static final LeaseRequest HUNDRED = LeaseRequest.of("partner").withPermits(100);

	private final RecordedStatements statements = new RecordedStatements();

	@Test
	void onPostgres() throws InterruptedException {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			assertThatEachSearchTakesAtMost(4, database.dataSource());
		}
	}

	@Test
	void onH2() throws InterruptedException {
		JdbcDataSource dataSource = new JdbcDataSource();
		dataSource.setURL("jdbc:h2:mem:permits");
		assertThatEachSearchTakesAtMost(6, dataSource);
	}

	private void assertThatEachSearchTakesAtMost(int limit, DataSource dataSource) throws InterruptedException {
		try (QuorumLockManager ann = Managers.connect(dataSource);
				QuorumLockManager bob = Managers.connect(this.statements.of(dataSource))) {
			// Opens the session
			bob.acquire(LeaseRequest.of("other")).close();
			for (int more : List.of(50, 49)) {
				hold(ann, more);
				for (Duration wait : List.of(Duration.ZERO, TestTimeouts.LIMIT)) {
					this.statements.clear();
					Lease permit = bob.acquire(HUNDRED.withWaitTime(wait));
					assertThat(statementsOnNames()).isNotEmpty().hasSizeLessThanOrEqualTo(limit);
					permit.close();
				}
			}
			hold(ann, 1);
			this.statements.clear();
			assertThat(bob.tryAcquire(HUNDRED)).isEmpty();
			assertThat(statementsOnNames()).isNotEmpty().hasSizeLessThan(limit);
			ann.engine().timers().execute(() -> ann.engine().monitor().leases().forEach(Lease::release));
		}
	}

	private static void hold(QuorumLockManager manager, int permits) {
		Stream.generate(() -> manager.acquireAsync(HUNDRED).toCompletableFuture())
			.limit(permits)
			.toList()
			.forEach(CompletableFuture::join);
	}

	/** Leaves out the cleanup, which runs once a minute. */
	private List<String> statementsOnNames() {
		return this.statements.executed()
			.stream()
			.filter((statement) -> statement.contains("lock_name"))
			.filter((statement) -> !statement.contains("as unused") && !statement.contains("delete "))
			.toList();
	}

}
