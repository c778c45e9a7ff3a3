package io.quorumlock.verification.transactions;

import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

import javax.sql.DataSource;

import com.mongodb.ReadConcern;
import com.mongodb.TransactionOptions;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.transaction.MongoFenceAutoConfiguration;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.spring.transaction.MongoTransactionFence;
import io.quorumlock.spring.transaction.SpringTransaction;
import io.quorumlock.testkit.TestTimeouts;
import org.bson.Document;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.data.mongodb.MongoDatabaseUtils;
import org.springframework.data.mongodb.MongoTransactionManager;
import org.springframework.data.mongodb.core.SimpleMongoClientDatabaseFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * An application with fenced MongoDB transactions. The test chooses its fencing tokens,
 * so that the application can play a holder that does not know that its lease is over.
 */
final class MongoFencedApplication implements AutoCloseable {

	private static final AtomicLong bookings = new AtomicLong();

	private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

	private final MongoClient client;

	private final MongoDatabaseFactory factory;

	private final TransactionTemplate transactions;

	MongoFencedApplication(String uri, String database) {
		this.client = MongoClients.create(uri);
		this.factory = new SimpleMongoClientDatabaseFactory(this.client, database);
		TestPropertyValues.of(TestTimeouts.properties())
			.and("spring.application.name=shop", "lock.nodes=datasource", "lock.fence-transactions=true")
			.applyTo(this.context);
		this.context.registerBean(DataSource.class,
				() -> new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1"));
		this.context.registerBean(MongoTransactionManager.class, () -> new MongoTransactionManager(this.factory));
		this.context.register(Locks.class);
		this.context.refresh();
		this.transactions = new TransactionTemplate(this.context.getBean(MongoTransactionManager.class));
	}

	/** Prepares the fence, which the start only begins to do on another thread. */
	MongoFencedApplication prepared() {
		this.context.getBean(MongoTransactionFence.class).prepare(this.factory);
		return this;
	}

	<T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	/** Sets the read concern of all further transactions. */
	void use(ReadConcern readConcern) {
		this.context.getBean(MongoTransactionManager.class)
			.setOptions(TransactionOptions.builder().readConcern(readConcern).build());
	}

	/** Runs a transaction without a lock. */
	void inTransaction(Runnable work) {
		this.transactions.executeWithoutResult((status) -> work.run());
	}

	/** Runs a transaction under a lock that was taken before. */
	void underLock(long token, Runnable work) {
		LeaseScope scope = LeaseScope.open(new SharedLease(this, lease(token)));
		try (scope) {
			inTransaction(work);
		}
	}

	/** Takes the lock within the running transaction. */
	void lock(long token) {
		this.context.getBean(SpringTransaction.class).keep(new SharedLease(this, lease(token)));
	}

	private static Lease lease(long token) {
		return new FakeLease(LockName.of("account"), token, null, (released) -> {
		});
	}

	/** Returns a collection, within the running transaction if there is one. */
	MongoCollection<Document> collection(String name) {
		return MongoDatabaseUtils.getDatabase(this.factory).getCollection(name);
	}

	/** Inserts a document that conflicts with no other. */
	void book() {
		collection("bookings").insertOne(new Document("_id", bookings.incrementAndGet()));
	}

	long bookings() {
		return collection("bookings").countDocuments();
	}

	@Override
	public void close() {
		this.context.close();
		this.client.close();
	}

	@ImportAutoConfiguration({ LockAutoConfiguration.class, JdbcLockAutoConfiguration.class,
			MongoFenceAutoConfiguration.class })
	static class Locks {

	}

}
