package io.quorumlock.mongodb.store;

import java.util.Set;
import java.util.regex.Pattern;

import com.mongodb.MongoCommandException;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.CreateCollectionOptions;
import com.mongodb.client.model.Filters;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonObjectId;
import org.bson.BsonString;
import org.jspecify.annotations.Nullable;

/**
 * Creates the capped collection of the messages, and tells it from a collection of the
 * application that has the same name. Thread-safe.
 */
final class MessageCollection {

	private static final int NAMESPACE_EXISTS = 48;

	/** Room for 32 of the largest messages, or for thousands of the usual messages. */
	private static final long BYTES = 1024 * 1024;

	/** How many documents identify a capped collection. */
	private static final int SAMPLE = 100;

	/** The field that shows that this library has written a document. */
	private static final String SIGNATURE = "quorumLock";

	/** The beginning of a message of version 0.4, whose documents have no signature. */
	private static final Pattern UNSIGNED_TEXT = Pattern.compile("v1 [\\w.*%+-]+ [\\w.*%+-]*( |$)");

	private final MongoDatabase database;

	private final MongoCollection<BsonDocument> messages;

	MessageCollection(MongoDatabase database, MongoCollection<BsonDocument> messages) {
		this.database = database;
		this.messages = messages;
	}

	/** Returns a new document that carries no message. */
	static BsonDocument document(BsonObjectId id) {
		return new BsonDocument("_id", id).append(SIGNATURE, new BsonInt32(1));
	}

	static BsonDocument message(String text) {
		return document(new BsonObjectId()).append("t", new BsonString(text));
	}

	String name() {
		return this.messages.getNamespace().getCollectionName();
	}

	boolean exists() {
		return describe() != null;
	}

	private @Nullable BsonDocument describe() {
		return this.database.listCollections(BsonDocument.class).filter(Filters.eq("name", name())).first();
	}

	/**
	 * Creates the collection, unless it exists.
	 * @return {@code false} if the collection is the application's, and was left alone
	 */
	boolean provide() {
		BsonDocument found = describe();
		if (found != null) {
			BsonDocument options = found.getDocument("options");
			if (options.getBoolean("capped", BsonBoolean.FALSE).getValue()) {
				return options.getNumber("size").longValue() == BYTES && !options.containsKey("validator")
						&& sample(SAMPLE) != Content.FOREIGN;
			}
			// A message that is published just after a drop creates an ordinary
			// collection, which has no options and is not empty
			if (!options.isEmpty() || sample(0) != Content.MESSAGES) {
				// Another instance may just have replaced it
				return !found.equals(describe()) && provide();
			}
			this.messages.drop();
		}
		try {
			this.database.createCollection(name(), new CreateCollectionOptions().capped(true).sizeInBytes(BYTES));
			return true;
		}
		catch (MongoCommandException ex) {
			if (ex.getErrorCode() != NAMESPACE_EXISTS) {
				throw ex;
			}
			return true;
		}
	}

	/** Reads documents up to a limit, which is zero for all, or up to a foreign one. */
	private Content sample(int limit) {
		Content content = Content.NO_PROOF;
		try (MongoCursor<BsonDocument> cursor = this.messages.find().limit(limit).batchSize(SAMPLE).cursor()) {
			while (cursor.hasNext()) {
				BsonDocument document = cursor.next();
				if (document.containsKey(SIGNATURE) || isUnsignedMessage(document)) {
					content = Content.MESSAGES;
				}
				else if (document.size() > 1 || !document.isObjectId("_id")) {
					return Content.FOREIGN;
				}
			}
		}
		return content;
	}

	private static boolean isUnsignedMessage(BsonDocument document) {
		return document.keySet().equals(Set.of("_id", "t")) && document.isObjectId("_id") && document.isString("t")
				&& UNSIGNED_TEXT.matcher(document.getString("t").getValue()).lookingAt();
	}

	private enum Content {

		/** Nothing but the bare IDs with which version 0.4 begins to listen, if any. */
		NO_PROOF,

		MESSAGES,

		FOREIGN

	}

}
