package io.quorumlock.jdbc.node;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.node.Mailbox;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.command.Delivery;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.tuple;

/** The rows through which instances without messages reach each other. */
@Tag("gate")
@Installed({ "mysqld", "mariadbd", "pgbouncer" })
class MailboxTests {

	private final Deque<AutoCloseable> resources = new ArrayDeque<>();

	private String url;

	@AfterEach
	void close() throws Exception {
		while (!this.resources.isEmpty()) {
			this.resources.pop().close();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "H2", "MySQL", "MariaDB", "PgBouncer" })
	void commandReachesOnlyItsAddresseeUntilItExpires(String product) throws Exception {
		use(product);
		QuorumLockManager ann = connect("shop", "ann");
		QuorumLockManager bob = connect("shop", "bob");
		QuorumLockManager namesake = connect("bank", "bob");
		String text = "force '; -- 100% \\ " + "東🔒".repeat(200) + " ";
		ask(ann, (mailbox) -> mailbox.saveCommand("bob", "1a", text));
		Databases.execute(this.url, "update lock_session set expires_at = expires_at - 1000 where id like '@command%'");
		List<Mailbox.Command> commands = ask(bob, (mailbox) -> mailbox.read(false)).commands();
		assertThat(commands).extracting(Mailbox.Command::id, Mailbox.Command::text).containsExactly(tuple("1a", text));
		assertThat(commands.get(0).age()).isGreaterThan(Duration.ofMillis(900));
		assertThat(ask(ann, (mailbox) -> mailbox.read(true)).commands()).isEmpty();
		assertThat(ask(namesake, (mailbox) -> mailbox.read(true)).commands()).isEmpty();
		Databases.execute(this.url,
				"update lock_session set expires_at = expires_at - 30001 where id like '@command%'");
		assertThat(ask(bob, (mailbox) -> mailbox.read(false)).commands()).isEmpty();
		try (DatabaseClient cleaner = new DatabaseClient(Databases.dataSource(this.url)).connected()) {
			cleaner.beginCleanup();
			Await.until("the cleanup has removed the rows", () -> mailRows() == 0);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "H2", "MySQL", "MariaDB", "PgBouncer" })
	void noticeIsReplacedAndRemoved(String product) throws Exception {
		use(product);
		QuorumLockManager ann = connect("shop", "ann");
		QuorumLockManager bob = connect("shop", "bob");
		ask(connect("bank", "ann"), (mailbox) -> mailbox.saveNotice("of another namespace"));
		for (String text : List.of("stands inbox 0", "stands" + " role 1".repeat(500), "stands inbox 1")) {
			ask(ann, (mailbox) -> mailbox.saveNotice(text));
			assertThat(ask(bob, (mailbox) -> mailbox.read(true)).notices())
				.extracting(Mailbox.Notice::instance, Mailbox.Notice::text)
				.containsExactly(tuple("ann", text));
		}
		assertThat(ask(bob, (mailbox) -> mailbox.read(false)).notices()).isEmpty();
		Databases.execute(this.url, "update lock_session set expires_at = expires_at - 5000 where id like '@notice%'");
		assertThat(ask(bob, (mailbox) -> mailbox.read(true)).notices().get(0).age())
			.isGreaterThan(Duration.ofSeconds(4));
		ask(ann, (mailbox) -> mailbox.saveNotice(""));
		assertThat(ask(bob, (mailbox) -> mailbox.read(true)).notices()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "H2", "MySQL", "MariaDB", "PgBouncer" })
	void sessionSaysWhichCommandsItsInstanceAccepts(String product) throws Exception {
		use(product);
		QuorumLockManager ann = connect("shop", "ann");
		QuorumLockManager bob = connect("shop", "bob");
		Lease lease = bob.acquire(LeaseRequest.of("orders"));
		assertThat(force(ann, lease)).isEqualTo(Delivery.NOT_ACCEPTED);
		assertThat(mailRows()).isZero();
		Mailbox.Addressee fromOutside = ask(connect("bank", "ann"), (mailbox) -> mailbox.find("bob", "locks"));
		assertThat(fromOutside).isEqualTo(new Mailbox.Addressee(null, false));
		bob.engine().monitor().acceptForcedReleases();
		Await.until("the session is renewed", () -> ask(ann, (mailbox) -> mailbox.find("bob", "locks")).polledKinds(),
				(kinds) -> kinds.contains("force"));
		// An earlier version stores only the channel
		Databases.execute(this.url, "update lock_session set reply_channel = 'replies' where holder = 'bob'");
		assertThat(force(ann, lease)).isEqualTo(Delivery.UNREACHABLE);
		assertThat(mailRows()).isZero();
		lease.close();
	}

	@Test
	void instanceBehindAPoolerAndOneThatIsConnectedDirectlyReachEachOther() throws Exception {
		PostgresDatabase database = usePooler();
		QuorumLockManager pooled = connect("shop", "pooled");
		this.url = database.url();
		QuorumLockManager direct = connect("shop", "direct");
		Stream.of(pooled, direct).forEach((each) -> each.engine().monitor().acceptForcedReleases());
		Await.until("the direct instance listens",
				() -> ask(pooled, (mailbox) -> mailbox.find("direct", "locks:shop")).mayListen());
		Lease ofDirect = direct.acquire(LeaseRequest.of("orders"));
		Lease ofPooled = pooled.acquire(LeaseRequest.of("invoices"));
		assertThat(force(pooled, ofDirect)).isEqualTo(Delivery.SENT);
		assertThat(force(direct, ofPooled)).isEqualTo(Delivery.SAVED);
		Await.until("the message has arrived", () -> !ofDirect.isHeld());
		assertThat(ask(pooled, (mailbox) -> mailbox.read(false)).commands()).hasSize(1);
		ofPooled.close();
	}

	@Test
	void refusedStatementCostsNeitherTheConnectionNorALock() throws Exception {
		use("H2");
		RecordedStatements statements = new RecordedStatements();
		QuorumLockManager ann = keep(Managers.connect(statements.of(Databases.dataSource(this.url))));
		Lease lease = ann.acquire(LeaseRequest.of("orders"));
		String connections = "select connection_number from lock_session where holder like 'instance-%'";
		List<String> before = Databases.query(this.url, connections);
		statements.failNext("@notice", new SQLException("Deadlock", "40001"));
		assertThatException().isThrownBy(() -> ask(ann, (mailbox) -> mailbox.saveNotice("text")));
		lease.close();
		ann.acquire(LeaseRequest.of("orders")).close();
		assertThat(Databases.query(this.url, connections)).isNotEmpty().isEqualTo(before);
	}

	private void use(String product) {
		switch (product) {
			case "H2" -> this.url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
			case "MySQL" -> this.url = SharedDatabases.mySql();
			case "MariaDB" -> this.url = SharedDatabases.mariaDb();
			default -> usePooler();
		}
	}

	private PostgresDatabase usePooler() {
		PostgresDatabase database = keep(PostgresDatabase.create());
		InstalledServer pooler = keep(InstalledServer.pgBouncer(database));
		PgBouncerTests.withTables(database, pooler);
		this.url = pooler.url();
		return database;
	}

	private QuorumLockManager connect(String namespace, String instance) throws SQLException {
		return keep(JdbcLocks.connect(PatientSettings.of(namespace, instance, 1), Databases.dataSource(this.url),
				Managers.WITHOUT_ROLL_CALL));
	}

	private <T extends AutoCloseable> T keep(T resource) {
		this.resources.push(resource);
		return resource;
	}

	private int mailRows() {
		try {
			return Databases.query(this.url, "select id from lock_session where id like '@command%'").size();
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static Delivery force(QuorumLockManager operator, Lease lease) {
		return operator.engine()
			.monitor()
			.requestForcedRelease(lease.lock(), lease.fencingToken())
			.toCompletableFuture()
			.join()
			.orElseThrow()
			.delivery();
	}

	private static <T> T ask(QuorumLockManager manager, Function<Mailbox, CompletionStage<T>> question) {
		Mailbox mailbox = FieldSupport.EXTRACTION.fieldValue("mailbox", Mailbox.class,
				manager.engine().coordination().commands());
		return CompletableFuture.supplyAsync(() -> question.apply(mailbox), manager.engine().timers()::execute)
			.thenCompose(Function.identity())
			.join();
	}

}
