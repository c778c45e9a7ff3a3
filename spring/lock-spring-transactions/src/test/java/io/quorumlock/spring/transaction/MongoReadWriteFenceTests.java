package io.quorumlock.spring.transaction;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.event.CommandListener;
import com.mongodb.event.CommandStartedEvent;
import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.MongoShardedCluster;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.time.Ticker;
import org.bson.BsonString;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.data.mongodb.MongoDatabaseUtils;
import org.springframework.data.mongodb.MongoTransactionManager;
import org.springframework.data.mongodb.core.SimpleMongoClientDatabaseFactory;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionTemplate;

import static io.quorumlock.spring.transaction.ReadWriteHolders.assertRefused;
import static io.quorumlock.spring.transaction.ReadWriteHolders.inOtherThread;
import static io.quorumlock.spring.transaction.ReadWriteHolders.joinAll;
import static io.quorumlock.spring.transaction.ReadWriteHolders.meet;
import static io.quorumlock.spring.transaction.ReadWriteHolders.under;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Readers and writers that do not know that their leases are over. Each transaction
 * inserts a document of its own, so that only the fence can stop it or keep it waiting.
 */
@Installed("mongod")
class MongoReadWriteFenceTests implements TransactionExecutionListener, CommandListener {

	private static final AtomicInteger databases = new AtomicInteger();

	private static ReadWriteHolders holders;

	private final String database = "readwrite" + databases.incrementAndGet();

	/** The commands that have gone to the fence collection. */
	private final List<String> commands = new CopyOnWriteArrayList<>();

	private MongoClient client;

	private MongoDatabaseFactory factory;

	private MongoTransactionFence fence;

	private TransactionTemplate transactions;

	@BeforeAll
	static void startHolders() {
		holders = new ReadWriteHolders();
	}

	@AfterAll
	static void stopHolders() {
		holders.close();
	}

	@BeforeEach
	void connect() {
		connect(MongoReplicaSet.shared().uri());
	}

	private void connect(String uri) {
		this.client = MongoClients.create(MongoClientSettings.builder()
			.applyConnectionString(new ConnectionString(uri))
			.addCommandListener(this)
			.build());
		this.factory = new SimpleMongoClientDatabaseFactory(this.client, this.database);
		this.factory.getMongoDatabase().createCollection("bookings");
		MongoTransactionManager manager = new MongoTransactionManager(this.factory);
		manager.addListener(this);
		this.transactions = new TransactionTemplate(manager);
		this.transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		restart(TestTimeouts.LIMIT);
	}

	/** Starts a fence that remembers nothing. */
	private void restart(Duration waitTime) {
		this.fence = new MongoTransactionFence(Ticker.system(), holders::names, TenantDatabase::never, true, waitTime);
		this.fence.prepare(this.factory);
	}

	@AfterEach
	void disconnect() {
		this.client.close();
	}

	@Test
	void eachSideRefusesTheLateTransactionsOfTheOther() {
		List<Lease> readers = holders.readers(2);
		Lease writer = holders.writer();
		Lease later = holders.reader();
		book(readers.get(0));
		book(writer);
		readers.forEach((reader) -> assertRefused(() -> book(reader)));
		book(writer);
		book(later);
		assertRefused(() -> book(writer));
		restart(TestTimeouts.LIMIT);
		assertRefused(() -> book(writer));
		book(later);
		assertThat(bookings()).isEqualTo(5);
	}

	@Test
	void writersOnTheSameReaderSlotsRefuseEachOther() {
		List<Lease> writers = holders.writersOnTheSameReaderSlots();
		writers.forEach(this::book);
		assertRefused(() -> book(writers.get(0)));
		assertThat(bookings()).isEqualTo(2);
	}

	@Test
	void eachSideWaitsForTheOpenTransactionsOfTheOtherAndSeesWhatTheyCommit() {
		Lease reader = holders.readers(2).get(1);
		Lease writer = holders.writer();
		assertThat(seenBehind(reader, writer)).isOne();
		assertThat(seenBehind(writer, holders.reader())).isEqualTo(2);
	}

	private long seenBehind(Lease former, Lease next) {
		AtomicLong seen = new AtomicLong();
		List<CompletableFuture<Void>> waiting = new ArrayList<>();
		run(former, () -> {
			book();
			waiting.add(inOtherThread(() -> run(next, () -> seen.set(bookings()))));
			Await.sparinglyUntil("the next holder waits", () -> waiting.get(0).isDone() || isWaiting());
		});
		waiting.get(0).join();
		return seen.get();
	}

	@Test
	void readersThatBeginTogetherOverlapWithoutAConflict() {
		for (int round = 0; round < 10; round++) {
			CyclicBarrier all = new CyclicBarrier(8);
			joinAll(holders.readers(8).stream().map((reader) -> inOtherThread(() -> {
				meet(all);
				run(reader, () -> {
					meet(all);
					book();
				});
			})).toList());
			book(holders.writer());
		}
		assertThat(bookings()).isEqualTo(90);
	}

	@Test
	void writerTakesAsManyRoundTripsAsAPlainHolder() {
		Lease writer = holders.writer();
		for (Lease lease : List.of(TenantDatabase.lease(LockName.of("account"), 1), writer, holders.reader())) {
			this.commands.clear();
			book(lease);
			assertThat(this.commands).hasSize(2);
			book(lease);
			assertThat(this.commands).hasSize(3);
		}
	}

	@Test
	void runningTransactionIsFencedForAWriterAndReportedForAReader() {
		Lease former = holders.reader();
		Lease writer = holders.writer();
		Lease later = holders.reader();
		this.transactions.executeWithoutResult((status) -> {
			book();
			this.fence.join(writer);
			// An inner transaction must not wait for the suspended one
			book(writer);
		});
		assertRefused(() -> book(former));
		try (Warnings warnings = new Warnings(UnfencedReaderWarning.class)) {
			this.transactions.executeWithoutResult((status) -> {
				this.fence.join(later);
				inOtherThread(() -> book(later)).join();
			});
			assertThat(warnings.messages()).singleElement().asString().contains("lock 'tenant' as SHARED");
		}
		assertRefused(() -> this.transactions.executeWithoutResult((status) -> this.fence.join(writer)));
		assertThat(bookings()).isEqualTo(3);
	}

	@Test
	void removedSlotFailsOneTransactionOfAWriter() {
		Lease writer = holders.writer();
		book(writer);
		this.factory.getMongoDatabase().getCollection("lock_fence").deleteOne(new Document());
		assertThatExceptionOfType(ConcurrencyFailureException.class).isThrownBy(() -> book(writer))
			.withMessageContaining("lock 'tenant/7' was removed");
		book(writer);
		assertThat(bookings()).isEqualTo(2);
	}

	@Test
	void waitEndsWithAMessageThatNamesOnlyTheLock() {
		Lease reader = holders.reader();
		Lease writer = holders.writer();
		run(reader, () -> inOtherThread(() -> {
			restart(Duration.ofSeconds(1));
			assertThatExceptionOfType(CannotAcquireLockException.class).isThrownBy(() -> book(writer))
				.withMessageContaining("under lock 'tenant/7' gave up")
				.satisfies(ReadWriteHolders::assertNoInnerName);
		}).join());
		assertThat(bookings()).isZero();
	}

	@Test
	@Installed({ "mongod", "mongos" })
	void behindARouterTheOpenTransactionOfAFormerHolderCannotCommit() {
		try (MongoShardedCluster cluster = MongoShardedCluster.start()) {
			disconnect();
			cluster.createDatabase(this.database, 0);
			connect(cluster.uri());
			List<Lease> line = List.of(holders.reader(), holders.writer(), holders.reader());
			for (int i = 1; i < line.size(); i++) {
				Lease former = line.get(i - 1);
				Lease next = line.get(i);
				assertRefused(() -> run(former, () -> {
					book();
					inOtherThread(() -> book(next)).join();
				}));
			}
			this.transactions.executeWithoutResult((status) -> {
				book();
				this.fence.join(holders.writer());
			});
			assertRefused(() -> book(line.get(2)));
			assertThat(bookings()).isEqualTo(3);
		}
	}

	@Override
	public void afterBegin(TransactionExecution transaction, Throwable beginFailure) {
		this.fence.begin(this.factory, transaction);
	}

	@Override
	public void commandStarted(CommandStartedEvent event) {
		if (new BsonString("lock_fence").equals(event.getCommand().get(event.getCommandName()))) {
			this.commands.add(event.getCommandName());
		}
	}

	private boolean isWaiting() {
		return !this.client.getDatabase("admin")
			.runCommand(Document
				.parse("{currentOp: 1, ns: '%s.lock_fence', writeConflicts: {$gt: 0}}".formatted(this.database)))
			.getList("inprog", Document.class)
			.isEmpty();
	}

	private void run(Lease lease, Runnable work) {
		under(lease, () -> this.transactions.executeWithoutResult((status) -> work.run()));
	}

	private void book(Lease lease) {
		run(lease, this::book);
	}

	private void book() {
		MongoDatabaseUtils.getDatabase(this.factory).getCollection("bookings").insertOne(new Document());
	}

	private long bookings() {
		return MongoDatabaseUtils.getDatabase(this.factory).getCollection("bookings").countDocuments();
	}

}
