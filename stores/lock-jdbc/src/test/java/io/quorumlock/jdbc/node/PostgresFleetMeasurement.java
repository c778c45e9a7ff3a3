package io.quorumlock.jdbc.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Prints what an idle instance and what one start cost PostgreSQL, with 10 and with 100
 * lock managers that have the default settings. It takes about eight minutes. Statements
 * that are sent in one round trip count as one.
 */
@RealTime
@OpenEnded
class PostgresFleetMeasurement {

	/** Everything that an idle instance does is repeated within this time. */
	private static final Duration PERIOD = Duration.ofMinutes(1);

	/** All instances have taken the next view well within this time after a start. */
	private static final Duration START = Duration.ofSeconds(5);

	private static final int STARTS = 5;

	private final RecordedStatements statements = new RecordedStatements();

	private final List<QuorumLockManager> fleet = new ArrayList<>();

	@Test
	void measure() throws InterruptedException {
		try (PostgresServer server = PostgresServer.start()) {
			PGSimpleDataSource counted = new PGSimpleDataSource();
			counted.setUrl(server.url());
			counted.setSocketFactory(CountingSockets.class.getName());
			DataSource dataSource = this.statements.of(counted);
			try {
				Figures few = measure(dataSource, 10);
				Figures many = measure(dataSource, 100);
				assertThat(many.idle().bytes()).isLessThan(1.25 * few.idle().bytes());
				assertThat(many.idle().statements()).isLessThan(1.25 * few.idle().statements());
				assertThat(many.start().bytes()).isLessThan(10 * few.start().bytes());
				assertThat(many.start().statements()).isLessThan(10 * few.start().statements());
			}
			finally {
				this.fleet.forEach(QuorumLockManager::close);
			}
		}
	}

	private Figures measure(DataSource dataSource, int size) throws InterruptedException {
		while (this.fleet.size() < size) {
			this.fleet.add(connect(dataSource));
		}
		// The driver sends the text of a statement until it has run five times
		pause(PERIOD);
		Cost before = total();
		pause(PERIOD);
		Cost idle = total().minus(before).times(1.0 / PERIOD.toSeconds());
		List<Cost> starts = new ArrayList<>();
		for (int i = 0; i < STARTS; i++) {
			starts.add(start(dataSource));
		}
		starts.sort(Comparator.comparingDouble(Cost::bytes));
		Figures figures = new Figures(idle.times(1.0 / size), starts.get(STARTS / 2));
		System.out.printf(
				"%d instances: each idle one costs %.0f bytes and %.2f statements per second. "
						+ "In the %d seconds after a start, all together cause %.0f kB and %.0f statements%n",
				size, figures.idle().bytes(), figures.idle().statements(), START.toSeconds(),
				figures.start().bytes() / 1000, figures.start().statements());
		return figures;
	}

	private Cost start(DataSource dataSource) throws InterruptedException {
		Cost before = total();
		Cost cost;
		try (QuorumLockManager manager = connect(dataSource)) {
			assertThat(manager.engine().rollCall().isKnown()).isTrue();
			pause(START);
			cost = total().minus(before);
		}
		pause(START);
		return cost;
	}

	private static QuorumLockManager connect(DataSource dataSource) {
		QuorumLockManager manager = JdbcLocks.connect("shop", dataSource);
		Await.until("the instance is known", () -> manager.engine().rollCall().isKnown());
		return manager;
	}

	private Cost total() {
		return new Cost(CountingSockets.bytes(), this.statements.executed().size() + this.statements.tests());
	}

	private static void pause(Duration time) throws InterruptedException {
		TimeUnit.MILLISECONDS.sleep(time.toMillis());
	}

	private record Cost(double bytes, double statements) {

		Cost minus(Cost other) {
			return new Cost(this.bytes - other.bytes, this.statements - other.statements);
		}

		Cost times(double factor) {
			return new Cost(this.bytes * factor, this.statements * factor);
		}

	}

	private record Figures(Cost idle, Cost start) {
	}

}
