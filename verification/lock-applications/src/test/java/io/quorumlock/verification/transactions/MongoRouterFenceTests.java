package io.quorumlock.verification.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import com.mongodb.ReadConcern;
import com.mongodb.client.model.Indexes;
import io.quorumlock.LeaseLostException;
import io.quorumlock.testkit.MongoShardedCluster;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.dao.DataAccessException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests the fence on a sharded cluster. Each of two instances has a router of its own,
 * and the commands that move data go through the router of the first instance. No test
 * repeats a transaction, because none would have to without the fence.
 */
@Installed({ "mongod", "mongos" })
class MongoRouterFenceTests {

	private static final AtomicInteger databases = new AtomicInteger();

	private static MongoShardedCluster cluster;

	private final String database = "routed" + databases.incrementAndGet();

	private final List<MongoFencedApplication> started = new ArrayList<>();

	private MongoFencedApplication first;

	private MongoFencedApplication second;

	@BeforeAll
	static void startCluster() {
		cluster = MongoShardedCluster.start();
	}

	@AfterAll
	static void stopCluster() {
		cluster.close();
	}

	@BeforeEach
	void startInstances() {
		cluster.createDatabase(this.database, 0);
		this.first = start(cluster.routers().get(0).uri()).prepared();
		this.second = start(cluster.routers().get(1).uri()).prepared();
	}

	@AfterEach
	void stopInstances() {
		this.started.forEach(MongoFencedApplication::close);
	}

	@ParameterizedTest
	@EnumSource
	void firstTransactionCreatesACollection(Order order) {
		order.book(this.second, 1);
		assertFencedFrom(2, order, 1);
	}

	@Test
	void firstTransactionCreatesTheDatabaseAndTheFenceCollection() {
		try (MongoFencedApplication application = new MongoFencedApplication(cluster.uri(), this.database + "-new")) {
			application.underLock(1, application::book);
			assertThat(application.bookings()).isOne();
		}
	}

	@ParameterizedTest
	@EnumSource
	void documentsMoveToTheOtherShard(Order order) {
		shard("bookings", "1");
		order.book(this.second, 1);
		moveBookingsTo(1);
		order.book(this.second, 1);
		assertFencedFrom(2, order, 2);
	}

	@ParameterizedTest
	@EnumSource
	void databaseMovesToTheOtherShard(Order order) {
		order.book(this.second, 1);
		movePrimary(1);
		order.book(this.second, 1);
		assertFencedFrom(2, order, 2);
		movePrimary(0);
		assertLost(() -> order.book(this.second, 1));
	}

	@ParameterizedTest
	@EnumSource
	void fenceCollectionMovesWhileTheDocumentsStay(Order order) {
		shard("bookings", "1");
		order.book(this.second, 1);
		movePrimary(1);
		order.book(this.second, 1);
		assertFencedFrom(2, order, 2);
	}

	@ParameterizedTest
	@EnumSource
	void fenceCollectionIsSharded(Order order) {
		order.book(this.second, 1);
		this.first.collection("lock_fence").createIndex(Indexes.hashed("_id"));
		shard("lock_fence", "'hashed'");
		cluster.admin("{split: '%s.lock_fence', middle: {_id: {$numberLong: '0'}}}".formatted(this.database));
		cluster.admin("""
				{moveChunk: '%s.lock_fence', bounds: [{_id: {$numberLong: '0'}}, {_id: {$maxKey: 1}}], to: '%s'}"""
			.formatted(this.database, cluster.shards().get(1).name()));
		advanceClockOfSecondRouter();
		order.book(this.second, 1);
		start(cluster.uri()).prepared();
		assertFencedFrom(2, order, 2);
	}

	@ParameterizedTest
	@EnumSource
	void shardOfTheFenceCollectionRestarts(Order order) {
		shard("bookings", "1");
		moveBookingsTo(1);
		order.book(this.second, 1);
		cluster.shards().get(0).primary().restart();
		cluster.shards().get(0).awaitAllMembers();
		// The routers find the shard again, without touching the fence collection
		this.started.forEach((application) -> application.collection("other").countDocuments());
		order.book(this.second, 1);
		assertFencedFrom(2, order, 2);
	}

	@Test
	void transactionsOfOneHolderDoNotConflictThroughBothRouters() {
		shard("bookings", "1");
		moveBookingsTo(1);
		MongoFencedApplication both = start(cluster.uri());
		IntStream.range(0, 4)
			.mapToObj((thread) -> inOtherThread(
					() -> IntStream.range(0, 10).forEach((i) -> both.underLock(1, both::book))))
			.toList()
			.forEach(CompletableFuture::join);
		assertFencedFrom(2, Order.LOCK_FIRST, 40);
		assertLost(() -> both.underLock(1, both::book));
	}

	@ParameterizedTest
	@EnumSource(names = { "LOCK_FIRST", "TRANSACTION_FIRST" })
	void openTransactionCannotCommitAfterTheNextHolderHasBegun(Order order) {
		shard("bookings", "1");
		this.started.forEach(MongoFencedApplication::book);
		// The snapshot of the fence collection is older than the next token
		overtake(order, this.first, 1, this.second);
		moveBookingsTo(1);
		// The snapshot of the fence collection is younger
		overtake(order, this.second, 3, this.first);
		assertThat(this.first.bookings()).isEqualTo(4);
	}

	private void overtake(Order order, MongoFencedApplication former, long token, MongoFencedApplication next) {
		assertLost(() -> order.run(former, token, () -> {
			former.book();
			inOtherThread(() -> next.underLock(token + 1, next::book)).join();
		}));
	}

	@Test
	void formerHolderIsRefusedBeforeItsMethodRuns() {
		this.first.underLock(1, this.first::book);
		this.second.underLock(2, this.second::book);
		assertLost(() -> this.first.underLock(1, () -> {
			throw new AssertionError("The method has run");
		}));
	}

	@Test
	void lockThatIsTakenJustBeforeTheCommitIsFenced() {
		this.first.book();
		this.first.inTransaction(
				() -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void beforeCommit(boolean readOnly) {
						MongoFencedApplication application = MongoRouterFenceTests.this.first;
						application.lock(1);
						// One use has raised the token, and the other has entered
						assertThat(application.collection("lock_fence").find().first()).containsEntry("uses", 2);
					}

				}));
	}

	@Test
	void onlyTheReadConcernSnapshotShowsThatReadsBeforeTheLockAreOutdated() {
		shard("bookings", "1");
		moveBookingsTo(1);
		this.second.underLock(1, this.second::book);
		readBeforeAnotherHolderWrites(2);
		this.second.use(ReadConcern.SNAPSHOT);
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> readBeforeAnotherHolderWrites(4))
			.withMessageContaining("WriteConflict");
	}

	private void readBeforeAnotherHolderWrites(long othersToken) {
		this.second.inTransaction(() -> {
			long outdated = this.second.bookings();
			inOtherThread(() -> this.first.underLock(othersToken, this.first::book)).join();
			this.second.lock(othersToken + 1);
			assertThat(this.second.bookings()).isEqualTo(outdated);
		});
	}

	private void assertFencedFrom(long token, Order order, long bookingsBefore) {
		order.book(this.first, token);
		order.book(this.second, token + 1);
		assertLost(() -> order.book(this.first, token));
		assertLost(() -> order.book(this.second, token - 1));
		assertThat(this.first.bookings()).isEqualTo(bookingsBefore + 2);
	}

	private MongoFencedApplication start(String uri) {
		MongoFencedApplication application = new MongoFencedApplication(uri, this.database);
		this.started.add(application);
		return application;
	}

	private void shard(String collection, String key) {
		cluster.admin("{shardCollection: '%s.%s', key: {_id: %s}}".formatted(this.database, collection, key));
		advanceClockOfSecondRouter();
	}

	private void moveBookingsTo(int shard) {
		cluster.admin("{moveChunk: '%s.bookings', find: {_id: 0}, to: '%s'}".formatted(this.database,
				cluster.shards().get(shard).name()));
		advanceClockOfSecondRouter();
	}

	private void movePrimary(int shard) {
		cluster.movePrimary(this.database, shard);
		advanceClockOfSecondRouter();
	}

	/**
	 * Even without the fence, MongoDB fails a transaction whose router has been idle
	 * since before a move. This request tells the router the time, but not what has
	 * moved.
	 */
	private static void advanceClockOfSecondRouter() {
		cluster.routers().get(1).client().getDatabase("config").getCollection("version").countDocuments();
	}

	private static void assertLost(Runnable work) {
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(work::run).withMessageContaining("later holder");
	}

	private static CompletableFuture<Void> inOtherThread(Runnable work) {
		return CompletableFuture.runAsync(work, (task) -> new Thread(task).start());
	}

	/** What comes first: the lock, the transaction, or even the transaction's work. */
	enum Order {

		LOCK_FIRST, TRANSACTION_FIRST, WORK_FIRST;

		void book(MongoFencedApplication application, long token) {
			run(application, token, application::book);
		}

		void run(MongoFencedApplication application, long token, Runnable work) {
			switch (this) {
				case LOCK_FIRST -> application.underLock(token, work);
				case TRANSACTION_FIRST -> application.inTransaction(() -> {
					application.lock(token);
					work.run();
				});
				case WORK_FIRST -> application.inTransaction(() -> {
					work.run();
					application.lock(token);
				});
			}
		}

	}

}
