package io.quorumlock.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What it takes on PostgreSQL until the next instance that waits has a released lock.
 */
@Tag("once")
class HandOverTests {

	/** Does not give up on the database while it takes no requests. */
	private static final QuorumSettings PATIENT = new QuorumSettings("shop", "bob", 1, Duration.ofMinutes(5),
			Duration.ofMinutes(1), null, Duration.ofSeconds(20), new ClockDrift(0.01, Duration.ofMillis(2)),
			RetrySettings.DEFAULTS);

	private final List<String> statements = new CopyOnWriteArrayList<>();

	@Test
	void handOverTakesTwoStatementsOfTheHolderAndNoneOfTheWaiter() throws InterruptedException {
		try (PostgresServer server = PostgresServer.start(); FaultProxy toBob = FaultProxy.start(server.port())) {
			PGSimpleDataSource proxied = new PGSimpleDataSource();
			proxied.setUrl("jdbc:postgresql://127.0.0.1:" + toBob.port() + "/postgres?user=postgres");
			try (QuorumLockManager ann = JdbcLocks.connect("shop", recording(DataSource.class, server.dataSource()));
					QuorumLockManager bob = JdbcLocks.connect(PATIENT, proxied, JdbcNodeSettings.defaults())) {
				CallerLease held = (CallerLease) ann.acquire(LeaseRequest.of("report"));
				bob.acquire(LeaseRequest.of("other"));
				Await.until("both listen on their three channels",
						() -> server.query("select pid " + PostgresPushTests.SUBSCRIPTIONS).size() == 6);
				CompletionStage<Lease> next = bob.acquireAsync(LeaseRequest.of("report"));
				Await.until("the holder knows", () -> held.lease().wantedNanos() >= 0);
				toBob.drop(FaultProxy.Direction.TO_SERVER);
				this.statements.clear();
				held.release();
				assertThat(next).succeedsWithin(Duration.ofSeconds(20));
				assertThat(this.statements).filteredOn((statement) -> statement.contains("report")).hasSize(2);
				toBob.heal();
			}
		}
	}

	private <T> T recording(Class<T> type, T target) {
		InvocationHandler recorder = (proxy, method, arguments) -> {
			if (method.getName().startsWith("execute")) {
				this.statements.add(target.toString());
			}
			try {
				Object result = method.invoke(target, arguments);
				return switch (method.getName()) {
					case "getConnection" -> recording(Connection.class, (Connection) result);
					case "prepareStatement" -> recording(PreparedStatement.class, (PreparedStatement) result);
					default -> result;
				};
			}
			catch (InvocationTargetException ex) {
				throw ex.getCause();
			}
		};
		return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { type }, recorder));
	}

}
