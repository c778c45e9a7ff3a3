package io.quorumlock.mongodb.store;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import com.mongodb.CursorType;
import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.model.Filters;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.time.Ticker;
import org.bson.BsonDocument;
import org.bson.BsonObjectId;

/**
 * Carries the messages between instances through a capped collection. Unlike a change
 * stream, a tailable cursor also works on a single server. Thread-safe.
 */
final class MongoMessages {

	/** How long a collection of the application is left without another check. */
	private static final long FOREIGN_NANOS = TimeUnit.SECONDS.toNanos(30);

	/** How long the server waits for a message, and so how late a close is noticed. */
	private static final long LONGEST_AWAIT_MILLIS = 500;

	private static final long MARKER_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

	private final DedicatedClient client;

	private final MongoCollection<BsonDocument> messages;

	private final MongoCollection<BsonDocument> records;

	private final MessageCollection collection;

	private final long awaitMillis;

	private volatile boolean created;

	/** Until when the collection counts as the application's, on the monotonic clock. */
	private volatile long foreignUntil = Ticker.system().nanos();

	MongoMessages(DedicatedClient client, String recordCollection, int timeoutMillis) {
		this.client = client;
		this.messages = collection(client, recordCollection + "_messages");
		this.records = collection(client, recordCollection);
		this.collection = new MessageCollection(client.database(), this.messages);
		this.awaitMillis = Math.min(LONGEST_AWAIT_MILLIS, timeoutMillis / 2);
	}

	private static MongoCollection<BsonDocument> collection(DedicatedClient client, String name) {
		return client.database()
			.getCollection(name, BsonDocument.class)
			.withReadConcern(ReadConcern.LOCAL)
			.withWriteConcern(WriteConcern.W1.withJournal(false));
	}

	/**
	 * Returns whether any instance may have published or listened here. A collection of
	 * the application counts too, because it has kept the instances from leaving a trace.
	 */
	boolean exists() {
		return this.collection.exists();
	}

	private void create() {
		boolean isDue = Ticker.system().nanos() - this.foreignUntil >= 0;
		boolean isOwn = isDue && this.collection.provide();
		this.created = isOwn;
		if (!isOwn) {
			if (isDue) {
				this.foreignUntil = Ticker.system().nanos() + FOREIGN_NANOS;
			}
			throw MongoFailures.exception(MongoFailures.unfitCollection(this.collection.name(),
					"was not created by the lock library, and is left as it is"));
		}
	}

	void publish(String text) {
		if (!this.created) {
			create();
		}
		this.messages.insertOne(MessageCollection.message(text));
	}

	/**
	 * Passes on new messages until the client is closed, the server fails or steps down,
	 * a collection is dropped, or the incarnation marker disappears.
	 * @throws MongoException if listening could not start
	 */
	void listen(Runnable started, Consumer<String> listener) {
		create();
		boolean hadMarker = hasMarker();
		// This document separates old messages from new ones. It also keeps the cursor
		// alive, which the server would close at once on an empty collection
		BsonObjectId beginning = new BsonObjectId();
		this.messages.insertOne(MessageCollection.document(beginning));
		MongoCursor<BsonDocument> cursor = this.messages.find()
			.cursorType(CursorType.TailableAwait)
			.maxAwaitTime(this.awaitMillis, TimeUnit.MILLISECONDS)
			.cursor();
		try (cursor) {
			BsonDocument old;
			do {
				old = cursor.tryNext();
			}
			while (old != null && !beginning.equals(old.get("_id")));
			started.run();
			follow(cursor, hadMarker, listener);
		}
	}

	private void follow(MongoCursor<BsonDocument> cursor, boolean hadMarker, Consumer<String> listener) {
		long checkedAt = Ticker.system().nanos();
		boolean isPresent = hadMarker;
		try {
			while (!this.client.isClosed() && (cursor.available() > 0 || cursor.getServerCursor() != null)) {
				BsonDocument message = cursor.tryNext();
				if (message != null && message.isString("t")) {
					listener.accept(message.getString("t").getValue());
				}
				if (Ticker.system().nanos() - checkedAt > MARKER_CHECK_NANOS) {
					boolean before = isPresent;
					isPresent = hasMarker();
					// A cursor outlives a step-down, but would get its messages late
					if ((before && !isPresent) || this.client.processOfPrimary(cursor.getServerAddress()).isEmpty()) {
						return;
					}
					checkedAt = Ticker.system().nanos();
				}
			}
		}
		catch (MongoException ex) {
			// The cursor or its connection has ended. The caller listens again, and
			// learns then whether there is a lasting problem
		}
		catch (IllegalStateException ex) {
			if (!this.client.isClosed()) {
				throw ex;
			}
		}
	}

	private boolean hasMarker() {
		return this.records.find(Filters.eq("_id", RecordStore.MARKER)).first() != null;
	}

}
