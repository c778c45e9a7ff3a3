package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;

import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.datasource.DelegatingDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What becomes of a connection for locks when the pool behind an unknown wrapper is
 * closed or replaced. {@link UnknownWrapperTests} covers HikariCP.
 */
class ReplacedPoolTests {

	@AutoClose
	private static final PostgresDatabase blue = PostgresDatabase.create();

	@AutoClose
	private static final PostgresDatabase green = PostgresDatabase.create();

	private final DelegatingDataSource target = new DelegatingDataSource();

	@ParameterizedTest
	@EnumSource(names = { "TOMCAT", "DBCP2", "C3P0", "DRUID" })
	void connectionLastsUntilAClosedPoolIsReplacedByOneForAnotherDatabase(Pool kind) throws Exception {
		try (Pool.Running first = switchTo(kind, blue.url()); Connection kept = open(Wrapper.ROUTING)) {
			first.close();
			assertThat(kept.isClosed()).as("without a successor").isFalse();
			try (Pool.Running second = switchTo(kind, blue.url() + "&ApplicationName=second")) {
				assertThat(kept.isClosed()).as("with a successor for the same database").isFalse();
				try (Pool.Running third = switchTo(kind, green.url())) {
					assertThat(kept.isClosed()).as("while the former pool is open").isFalse();
					assertThat(SessionSql.value(kept, "select 1")).isEqualTo("1");
					second.close();
					assertThat(kept.isClosed()).as("after the move").isTrue();
				}
			}
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "TOMCAT", "DBCP2", "C3P0", "DRUID" })
	void successorWithTheSameUrlNeedsNoLogin(Pool kind) throws Exception {
		String user = "replaced_" + kind.ordinal();
		blue.execute("create role " + user + " login");
		String url = blue.url().replace("user=postgres", "user=" + user);
		try (Pool.Running first = switchTo(kind, url);
				Connection kept = open(Wrapper.ROUTING);
				Pool.Running second = switchTo(kind, url)) {
			blue.execute("alter role " + user + " nologin");
			first.close();
			assertThat(kept.isClosed()).isFalse();
		}
	}

	/** Tomcat starts a pool on its first use. */
	@Test
	void successorThatStartsLateDoesNotCountAsClosed() throws Exception {
		try (Pool.Running first = switchTo(Pool.TOMCAT, blue.url());
				Connection kept = open(Wrapper.ROUTING);
				Pool.Running second = switchTo(Pool.TOMCAT, blue.url())) {
			first.close();
			assertThat(kept.isClosed()).as("before the successor has started").isFalse();
			second.dataSource().getConnection().close();
			try (Pool.Running third = switchTo(Pool.TOMCAT, green.url())) {
				assertThat(kept.isClosed()).as("while the successor is open").isFalse();
				second.close();
				assertThat(kept.isClosed()).as("after the move").isTrue();
			}
		}
	}

	/** Instances that switch one after the other then still exclude each other. */
	@Test
	void connectionBehindAKnownWrapperStaysInItsDatabase() throws Exception {
		try (Pool.Running first = switchTo(Pool.HIKARI, blue.url());
				Connection kept = open(Wrapper.NONE);
				Pool.Running second = switchTo(Pool.HIKARI, green.url())) {
			first.close();
			assertThat(kept.isClosed()).isFalse();
		}
	}

	@Test
	void connectionEndsIfASuccessorWithAnotherUrlCannotBeCompared() throws Exception {
		try (Pool.Running first = switchTo(Pool.DBCP2, blue.url());
				Connection kept = open(Wrapper.ROUTING);
				Pool.Running second = switchTo(Pool.DBCP2, blue.url().replace("user=postgres", "user=nobody"))) {
			first.close();
			assertThat(kept.isClosed()).isTrue();
		}
	}

	private Pool.Running switchTo(Pool kind, String url) throws Exception {
		Pool.Running pool = kind.start(new Pool.Settings(url, "postgres", null, "disable", 1, false));
		this.target.setTargetDataSource(pool.dataSource());
		return pool;
	}

	private Connection open(Wrapper wrapper) throws SQLException {
		RegisteredLockManager self = RegisteredLockManager.ofApplication("shop", "shop-1", TestTimeouts.LEASE_TIME);
		return LockConnections.toKeep(wrapper.around(this.target), "lock_", self, TestTimeouts.LIMIT).getConnection();
	}

}
