package io.quorumlock.mongodb;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import com.mongodb.CursorType;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.model.CreateCollectionOptions;
import com.mongodb.client.model.Filters;
import io.quorumlock.records.RecordStore;
import io.quorumlock.time.Ticker;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonObjectId;
import org.bson.BsonString;
import org.jspecify.annotations.Nullable;

/**
 * Carries the messages between instances through a capped collection. Unlike a change
 * stream, a tailable cursor also works on a single server. Thread-safe.
 */
final class MongoMessages {

	private static final int NAMESPACE_EXISTS = 48;

	/** Room for 32 of the largest messages, or for thousands of the usual messages. */
	private static final long BYTES = 1024 * 1024;

	/** How long the server waits for a message, and so how late a close is noticed. */
	private static final long LONGEST_AWAIT_MILLIS = 500;

	private static final long MARK_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

	private final OwnClient client;

	private final MongoCollection<BsonDocument> messages;

	private final MongoCollection<BsonDocument> records;

	private final long awaitMillis;

	private volatile boolean created;

	MongoMessages(OwnClient client, String recordCollection, int timeoutMillis) {
		this.client = client;
		this.messages = collection(client, recordCollection + "_messages");
		this.records = collection(client, recordCollection);
		this.awaitMillis = Math.min(LONGEST_AWAIT_MILLIS, timeoutMillis / 2);
	}

	private static MongoCollection<BsonDocument> collection(OwnClient client, String name) {
		return client.database()
			.getCollection(name, BsonDocument.class)
			.withReadConcern(ReadConcern.LOCAL)
			.withWriteConcern(WriteConcern.W1.withJournal(false));
	}

	/** Returns whether any instance has ever published or listened here. */
	boolean exists() {
		return describe() != null;
	}

	private String name() {
		return this.messages.getNamespace().getCollectionName();
	}

	private @Nullable BsonDocument describe() {
		return this.client.database().listCollections(BsonDocument.class).filter(Filters.eq("name", name())).first();
	}

	private void create() {
		BsonDocument found = describe();
		if (found != null && !found.getDocument("options").getBoolean("capped", BsonBoolean.FALSE).getValue()) {
			// A message was published just after a drop, which has created an ordinary
			// collection
			this.messages.drop();
			found = null;
		}
		if (found == null) {
			try {
				this.client.database()
					.createCollection(name(), new CreateCollectionOptions().capped(true).sizeInBytes(BYTES));
			}
			catch (MongoCommandException ex) {
				if (ex.getErrorCode() != NAMESPACE_EXISTS) {
					throw ex;
				}
			}
		}
		this.created = true;
	}

	void publish(String text) {
		if (!this.created) {
			create();
		}
		this.messages.insertOne(new BsonDocument("t", new BsonString(text)));
	}

	/**
	 * Passes on new messages until the client is closed, the server fails or steps down,
	 * a collection is dropped, or the mark disappears.
	 * @throws MongoException if listening could not start
	 */
	void listen(Runnable started, Consumer<String> listener) {
		create();
		boolean wasMarked = isMarked();
		// This document separates old messages from new ones. It also keeps the cursor
		// alive, which the server would close at once on an empty collection
		BsonObjectId beginning = new BsonObjectId();
		this.messages.insertOne(new BsonDocument("_id", beginning));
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
			follow(cursor, wasMarked, listener);
		}
	}

	private void follow(MongoCursor<BsonDocument> cursor, boolean wasMarked, Consumer<String> listener) {
		long checkedAt = Ticker.system().nanos();
		boolean marked = wasMarked;
		try {
			while (!this.client.isClosed() && (cursor.available() > 0 || cursor.getServerCursor() != null)) {
				BsonDocument message = cursor.tryNext();
				if (message != null && message.isString("t")) {
					listener.accept(message.getString("t").getValue());
				}
				if (Ticker.system().nanos() - checkedAt > MARK_CHECK_NANOS) {
					boolean before = marked;
					marked = isMarked();
					// A cursor outlives a step-down, but would get its messages late
					if ((before && !marked) || this.client.processOfPrimary(cursor.getServerAddress()).isEmpty()) {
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

	private boolean isMarked() {
		return this.records.find(Filters.eq("_id", RecordStore.MARK)).first() != null;
	}

}
