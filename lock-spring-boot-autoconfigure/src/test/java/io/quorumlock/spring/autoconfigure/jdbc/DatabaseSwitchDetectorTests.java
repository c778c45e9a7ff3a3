package io.quorumlock.spring.autoconfigure.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.spring.datasource.LockConnections;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.datasource.DelegatingDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A wrapper switches to another database while its former pool stays open. */
class DatabaseSwitchDetectorTests {

	@AutoClose
	private static final PostgresDatabase blue = PostgresDatabase.create();

	@AutoClose
	private static final PostgresDatabase green = PostgresDatabase.create();

	@AutoClose
	private final HikariDataSource first = pool(blue.url());

	@AutoClose
	private final HikariDataSource second = pool(green.url() + "&password=p1anted");

	@AutoClose
	private final Warnings warnings = new Warnings(DatabaseSwitchDetector.class);

	private final DelegatingDataSource known = new DelegatingDataSource(this.first);

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void switchIsReportedOnce(boolean isKnown) throws SQLException {
		LockConnections connections = connections(isKnown ? this.known : unknown());
		try (Connection kept = connections.getConnection();
				HikariDataSource renewed = pool(blue.url() + "&ApplicationName=renewed")) {
			String url = kept.getMetaData().getURL();
			DatabaseSwitchDetector detector = new DatabaseSwitchDetector(() -> Optional.of(url),
					connections::urlAfterSwitch, null);
			detector.check();
			this.known.setTargetDataSource(renewed);
			detector.check();
			assertThat(this.warnings.messages()).as("with another pool for the same database").isEmpty();
			this.known.setTargetDataSource(this.second);
			// A check gives up if a connection takes long
			Await.until("the switch is reported", () -> {
				detector.check();
				return !this.warnings.messages().isEmpty();
			});
			detector.check();
			assertReported();
		}
	}

	@Test
	void knownPoolThatWasNotReplacedIsLeftAlone() {
		assertThat(connections(this.known).urlAfterSwitch()).isEmpty();
		assertThat(this.first.getHikariPoolMXBean()).isNull();
	}

	@Test
	@RealTime
	void runningApplicationIsTold() {
		Applications.on(this.known).run((context) -> {
			assertThat(context).hasNotFailed();
			this.known.setTargetDataSource(this.second);
			Await.until("the switch is reported", () -> !this.warnings.messages().isEmpty());
			assertReported();
		});
	}

	private void assertReported() {
		assertThat(this.warnings.messages()).singleElement()
			.asString()
			.containsSubsequence("now connects to", green.name(), "still in", blue.name(), "'lock.jdbc.url'")
			.doesNotContain("p1anted");
	}

	private DataSource unknown() {
		return new DelegatingDataSource(this.first) {
			@Override
			public Connection getConnection() throws SQLException {
				return DatabaseSwitchDetectorTests.this.known.getConnection();
			}
		};
	}

	private static LockConnections connections(DataSource dataSource) {
		RegisteredLockManager self = RegisteredLockManager.ofApplication("shop", "shop-1", TestTimeouts.LEASE_TIME);
		return LockConnections.toKeep(dataSource, "lock_", self, TestTimeouts.LIMIT);
	}

	private static HikariDataSource pool(String url) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		pool.setMaximumPoolSize(2);
		return pool;
	}

}
