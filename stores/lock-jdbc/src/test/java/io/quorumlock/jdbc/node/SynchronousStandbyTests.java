package io.quorumlock.jdbc.node;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testing.ManualTicker;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A save waits for a synchronous standby server, but not for so long that locks are lost.
 */
@RealTime
class SynchronousStandbyTests {

	@Test
	void missingStandbyFailsSavesAndNothingElse() throws InterruptedException {
		try (PostgresServer server = PostgresServer.start()) {
			server.execute("alter database postgres set client_min_messages = error");
			try (QuorumLockManager locks = JdbcLocks.connect(PatientSettings.of("shop", "one", 1), server.dataSource(),
					JdbcNodeSettings.defaults()); Lease lease = locks.acquire(LeaseRequest.of("import"))) {
				waitFor(server, "missing");
				Await.until("a save is not confirmed", () -> save(lease), (result) -> !result.equals("saved"));
				assertThat(save(lease)).contains("the synchronous standby has not confirmed the save");
				locks.acquire(LeaseRequest.of("other")).close();
				assertThat(lease.isHeld()).isTrue();
				waitFor(server, "");
				Await.until("a save is confirmed", () -> save(lease), "saved"::equals);
			}
		}
	}

	@Test
	void savesStayAwayFromTheServerForAWhileAfterAnUnconfirmedOne() {
		RecordedStatements statements = new RecordedStatements();
		ManualTicker ticker = new ManualTicker();
		SessionId ann = new SessionId("ann");
		long millis = TestTimeouts.LEASE_TIME.toMillis();
		try (PostgresServer server = PostgresServer.start();
				RecordedLog log = new RecordedLog(JdbcLeaseNode.class.getName());
				DatabaseClient client = new DatabaseClient(statements.of(server.dataSource()),
						JdbcNodeSettings.defaults(), UnaryOperator.identity(), ticker)
					.connected()) {
			long token = Tokens.now();
			AtomicInteger revision = new AtomicInteger();
			Supplier<Answer> save = () -> client
				.answers(new Operation.SaveValue(ann, 1, "job", "page",
						new SavedValue(token, revision.incrementAndGet(), "17"), millis))
				.get(0);
			client.answers(new Operation.Open(ann, millis, "ann", "replies"),
					new Operation.Acquire(ann, 1, "job", token, 1, false));
			waitFor(server, "missing");
			Await.until("a save is not confirmed", save::get, Answer.Failed.class::isInstance);
			statements.clear();
			assertThat(save.get()).asString().contains("synchronous standby");
			assertThat(statements.executed()).noneMatch((each) -> each.contains("insert into lock_text"));
			assertThat(log.lines()).anyMatch((line) -> line.contains("synchronous standby"));
			waitFor(server, "");
			Await.until("a save is confirmed", () -> {
				ticker.advance(Duration.ofSeconds(1));
				return save.get();
			}, Answer.Ok.class::isInstance);
		}
	}

	private static String save(Lease lease) {
		try {
			lease.checkpoint("page").save("17", Duration.ofDays(1));
			return "saved";
		}
		catch (QuorumUnavailableException ex) {
			return ex.getMessage();
		}
	}

	private static void waitFor(PostgresServer server, String standby) {
		server.execute("alter system set synchronous_standby_names = '" + standby + "'");
		server.execute("select pg_reload_conf()");
	}

}
