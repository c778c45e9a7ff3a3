package io.quorumlock.verification.transactions;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import com.mongodb.MongoCommandException;
import com.mongodb.ServerAddress;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoDatabase;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.TransactionFenceAutoConfiguration;
import io.quorumlock.spring.autoconfigure.transaction.MongoFenceAutoConfiguration;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.spring.transaction.MongoTransactionFence;
import io.quorumlock.spring.transaction.SpringTransaction;
import io.quorumlock.spring.transaction.TransactionFence;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.time.Ticker;
import org.bson.BsonDocument;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.PermissionDeniedDataAccessException;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.data.mongodb.MongoDatabaseUtils;
import org.springframework.data.mongodb.MongoTransactionManager;
import org.springframework.data.mongodb.core.SimpleMongoClientDatabaseFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Two instances hold one lock, because the former one was paused and does not know that
 * its lease is over. Each transaction inserts a document of its own, so that only the
 * fence can keep it from committing.
 */
@Installed("mongod")
@Tag("gate")
class MongoTransactionFenceTests {

	private static final LockName LOCK = LockName.of("account");

	private static final LockName ROLE = LockName.ofRole("accountant");

	private static final AtomicInteger databases = new AtomicInteger();

	private final MongoServer server = MongoReplicaSet.shared().members().get(0);

	private final MongoClient client = this.server.client();

	private final MongoDatabaseFactory factory = new SimpleMongoClientDatabaseFactory(this.client,
			"fence" + databases.incrementAndGet());

	/** The warnings about a long wait that have not been cancelled. */
	private final Set<Runnable> delayed = ConcurrentHashMap.newKeySet();

	private final Instance former = new Instance();

	private final Instance next = new Instance();

	@Test
	void holderThatWasPausedBeforeItsTransactionCannotCommit() {
		this.former.run(LOCK, 1, this::book);
		this.next.run(LOCK, 2, this::book);
		assertLost(() -> this.former.run(LOCK, 1, this::book));
		assertLost(() -> new Instance().run(LOCK, 1, this::book));
		this.next.run(LOCK, 2, this::book);
		assertThat(bookings()).isEqualTo(3);
		assertThat(this.delayed).isEmpty();
	}

	@Test
	void formerHolderStaysRefusedIfTheNextOneRollsBack() {
		this.former.run(LOCK, 1, this::book);
		assertThatExceptionOfType(ArithmeticException.class).isThrownBy(() -> this.next.run(LOCK, 2, () -> {
			throw new ArithmeticException();
		}));
		assertLost(() -> this.former.run(LOCK, 1, this::book));
	}

	@Test
	void nextHolderWaitsForAnOpenTransactionAndSeesWhatItCommits() throws Exception {
		CompletableFuture<Long> seen = new CompletableFuture<>();
		this.former.run(LOCK, 1, () -> {
			book();
			inOtherThread(() -> this.next.run(LOCK, 2, () -> seen.complete(bookings())));
			Await.sparinglyUntil("the next holder waits", () -> seen.isDone() || isWaiting());
			assertThat(this.delayed).hasSize(1);
		});
		assertThat(seen.get()).isOne();
	}

	@Test
	void transactionsOfALeaderDoNotConflictAndTheNextLeaderFencesThemAll() {
		Runnable twoAtOnce = () -> this.former.run(ROLE, 1,
				() -> inOtherThread(() -> this.former.run(ROLE, 1, this::book)).join());
		twoAtOnce.run();
		this.next.run(ROLE, 2, this::book);
		// The third transaction has a slot that the next leader has not seen
		assertLost(() -> this.former.run(ROLE, 1, () -> assertLost(
				() -> this.former.run(ROLE, 1, () -> assertLost(() -> this.former.run(ROLE, 1, this::book))))));
		assertThat(bookings()).isEqualTo(2);
	}

	@Test
	void eachKeyIsFenced() {
		this.next.run(LockName.of("b"), 2, this::book);
		Instance withKeys = new Instance(List.of("a", "b"));
		assertLost(() -> withKeys.run(LOCK, 1, this::book));
		assertThat(bookings()).isOne();
	}

	@Test
	void readOnlyTransactionsAndHoldersOfPermitsAreNotFenced() {
		this.next.run(LOCK, 2, this::book);
		this.former.run(new FakeLease(LOCK, 1, null, (released) -> {
		}) {
			@Override
			public int permits() {
				return 2;
			}
		}, this::book);
		this.former.transactions.setReadOnly(true);
		this.former.run(LOCK, 1, () -> assertThat(bookings()).isEqualTo(2));
	}

	@Test
	void runningTransactionIsFencedFromTheMomentAtWhichItTakesTheLock() {
		this.former.run(LOCK, 1, this::book);
		this.next.transactions.executeWithoutResult((status) -> {
			book();
			this.next.fence.join(lease(LOCK, 2));
			this.next.fence.join(lease(LOCK, 2));
			// An inner transaction must not wait for the suspended one
			this.next.run(LOCK, 2, this::book);
		});
		assertLost(() -> this.former.run(LOCK, 1, this::book));
		assertLost(() -> this.former.transactions.executeWithoutResult((status) -> {
			book();
			// The commit fails even if the application swallows this exception
			assertLost(() -> this.former.fence.join(lease(LOCK, 1)));
		}));
		assertThat(bookings()).isEqualTo(3);
	}

	@Test
	void snapshotFromBeforeAnotherHoldersTransactionCannotTakeTheLock() {
		this.former.run(LOCK, 1, this::book);
		assertThatExceptionOfType(DataAccessException.class)
			.isThrownBy(() -> this.next.transactions.executeWithoutResult((status) -> {
				bookings();
				inOtherThread(() -> this.former.run(LOCK, 1, this::book)).join();
				this.next.fence.join(lease(LOCK, 2));
			}))
			.withMessageContaining("WriteConflict");
	}

	@Test
	void removedTokenFailsOneTransactionAndUnusedTokensExpire() {
		this.former.run(LOCK, 1, this::book);
		MongoDatabase database = this.factory.getMongoDatabase();
		assertThat(database.getCollection("lock_fence").listIndexes())
			.anyMatch((index) -> index.get("expireAfterSeconds") instanceof Number seconds
					&& seconds.longValue() == 7 * 24 * 3600);
		database.getCollection("lock_fence").deleteMany(new Document());
		assertThatExceptionOfType(ConcurrencyFailureException.class)
			.isThrownBy(() -> this.former.run(LOCK, 1, this::book));
		this.former.run(LOCK, 1, this::book);
		assertThat(bookings()).isEqualTo(2);
	}

	@Test
	void missingRightFailsTransactionsUnlessTheSettingMayBeMeantForJdbc() {
		MongoDatabase forbidden = mock();
		given(forbidden.getName()).willReturn("shop");
		given(forbidden.getCollection("lock_fence", BsonDocument.class))
			.willThrow(new MongoCommandException(BsonDocument.parse("{code: 13}"), new ServerAddress()));
		MongoDatabaseFactory restricted = mock();
		given(restricted.getMongoDatabase()).willReturn(forbidden);
		assertThatExceptionOfType(PermissionDeniedDataAccessException.class)
			.isThrownBy(() -> this.former.fence.prepare(restricted))
			.withMessageContaining("Grant the role 'readWrite' on the database 'shop'");
		assertThat(new MongoTransactionFence(Ticker.system(), (lock) -> List.of(), this::later, false, null)
			.prepare(restricted)).isFalse();
	}

	@Test
	void propertyFencesMongoDbBesideADataSource() {
		ApplicationContextRunner runner = application();
		runner.run((context) -> {
			TransactionTemplate transactions = new TransactionTemplate(
					context.getBean(PlatformTransactionManager.class));
			LockManager locks = context.getBean(LockManager.class);
			locks.execute(LeaseRequest.of("account"), (lease) -> transactions.execute((status) -> book()));
			assertLost(() -> under(lease(LOCK, 1), () -> transactions.execute((status) -> book())));
			assertLost(() -> transactions.executeWithoutResult((status) -> {
				book();
				context.getBean(SpringTransaction.class).keep(new SharedLease(this, lease(LOCK, 1)));
			}));
			assertThat(bookings()).isOne();
			assertThat(context).hasSingleBean(TransactionFence.class);
		});
		runner.withPropertyValues("lock.fence-transactions=")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(MongoTransactionFence.class));
	}

	@Test
	void waitForAFrozenHolderEndsBeforeTheMethodRuns() {
		application().withPropertyValues("lock.fence-wait-time=1s").run((context) -> {
			TransactionTemplate transactions = new TransactionTemplate(
					context.getBean(PlatformTransactionManager.class));
			List<String> names = context.getBean(QuorumLockManager.class).engine().settings().fullNames(LOCK);
			new Instance(names).run(LOCK, 1, () -> inOtherThread(() -> {
				assertThatExceptionOfType(CannotAcquireLockException.class)
					.isThrownBy(() -> under(lease(LOCK, 2), () -> transactions.execute((status) -> {
						throw new AssertionError("The method has run");
					})))
					.withMessageContainingAll("transactionLifetimeLimitSeconds", "lock.fence-wait-time");
				assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
			}).join());
			new Instance(names).run(LOCK, 3, this::book);
			assertThat(bookings()).isOne();
		});
	}

	private ApplicationContextRunner application() {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class, JdbcLockAutoConfiguration.class,
					TransactionFenceAutoConfiguration.class, MongoFenceAutoConfiguration.class))
			.withPropertyValues(TestTimeouts.properties())
			.withPropertyValues("spring.application.name=shop", "lock.nodes=datasource", "lock.fence-transactions=true")
			.withBean(DataSource.class,
					() -> new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1"))
			.withBean(PlatformTransactionManager.class, () -> new MongoTransactionManager(this.factory));
	}

	private boolean book() {
		return MongoDatabaseUtils.getDatabase(this.factory)
			.getCollection("bookings")
			.insertOne(new Document())
			.wasAcknowledged();
	}

	private long bookings() {
		return MongoDatabaseUtils.getDatabase(this.factory).getCollection("bookings").countDocuments();
	}

	private boolean isWaiting() {
		return !this.server
			.admin("{currentOp: 1, ns: '%s.lock_fence', writeConflicts: {$gt: 0}}"
				.formatted(this.factory.getMongoDatabase().getName()))
			.getList("inprog", Document.class)
			.isEmpty();
	}

	private Runnable later(Runnable task) {
		this.delayed.add(task);
		return () -> this.delayed.remove(task);
	}

	private static void assertLost(Runnable work) {
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(work::run).withMessageContaining("later holder");
	}

	private static CompletableFuture<Void> inOtherThread(Runnable work) {
		return CompletableFuture.runAsync(work, (task) -> new Thread(task).start());
	}

	private static Lease lease(LockName lock, long token) {
		return new FakeLease(lock, token, null, (released) -> {
		});
	}

	private void under(Lease lease, Runnable work) {
		LeaseScope scope = LeaseScope.open(new SharedLease(this, lease));
		try (scope) {
			work.run();
		}
	}

	/** An instance of the application, with a fence of its own. */
	private final class Instance implements TransactionExecutionListener {

		private final MongoTransactionFence fence;

		private final TransactionTemplate transactions;

		Instance() {
			this(List.of());
		}

		Instance(List<String> keys) {
			MongoDatabaseFactory factory = MongoTransactionFenceTests.this.factory;
			factory.getMongoDatabase().createCollection("bookings");
			this.fence = new MongoTransactionFence(Ticker.system(),
					(lock) -> keys.isEmpty() ? List.of(lock.name()) : keys, MongoTransactionFenceTests.this::later,
					true, null);
			MongoTransactionManager manager = new MongoTransactionManager(factory);
			manager.addListener(this);
			this.transactions = new TransactionTemplate(manager);
			this.transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		}

		@Override
		public void afterBegin(TransactionExecution transaction, Throwable beginFailure) {
			this.fence.begin(MongoTransactionFenceTests.this.factory, transaction);
		}

		void run(LockName lock, long token, Runnable work) {
			run(lease(lock, token), work);
		}

		void run(Lease lease, Runnable work) {
			under(lease, () -> this.transactions.executeWithoutResult((status) -> work.run()));
		}

	}

}
