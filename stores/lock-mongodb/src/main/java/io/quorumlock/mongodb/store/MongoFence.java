package io.quorumlock.mongodb.store;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import com.mongodb.ErrorCategory;
import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoExecutionTimeoutException;
import com.mongodb.MongoOperationTimeoutException;
import com.mongodb.MongoServerException;
import com.mongodb.ReadConcern;
import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import com.mongodb.bulk.BulkWriteResult;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.UpdateManyModel;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.UpdateOptions;
import com.mongodb.client.model.Updates;
import com.mongodb.client.model.WriteModel;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.time.Ticker;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.conversions.Bson;
import org.slf4j.Logger;

/**
 * Keeps a MongoDB transaction of a former holder from committing after a transaction of a
 * later holder has begun.
 * <p>
 * The fence collection has a document for each lock, with the highest token. A holder
 * first <em>raises</em> that token outside of its transaction. Such a write waits for an
 * open transaction that has changed the document. The transaction then <em>enters</em> by
 * changing the document, on the condition that it still has the holder's token. Reading
 * the document would protect nothing, because a transaction reads from a snapshot.
 * <p>
 * Two transactions that change one document conflict. Each open transaction of a holder,
 * such as a leader with several threads, therefore has a <em>slot</em>: a document of its
 * own. A holder writes its slot before it visits all other slots of the lock. So of two
 * holders, either the later one raises the slot of the former one, or the former one
 * finds a higher token.
 * <p>
 * Each reader slot of a read-write lock is a stored name of its own. Its readers use the
 * documents of that name, as a leader uses those of its role. A writer has one document
 * of the lock itself and one of each reader slot. Its {@link Slots} take as many requests
 * as a single slot.
 * <p>
 * Thread-safe. The class remembers which slots it has raised, but the documents alone
 * decide whether a transaction may enter.
 */
public final class MongoFence {

	/** The name of the fence collection. */
	public static final String COLLECTION = "lock_fence";

	/** When a slot is raised again, in case it has expired meanwhile. */
	private static final long REMEMBER_NANOS = TimeUnit.HOURS.toNanos(1);

	private static final int MAX_REMEMBERED = 1000;

	private static final int COMMAND_NOT_FOUND = 59;

	private static final int WRITE_CONFLICT = 112;

	/** Changes each document that has no higher token, and leaves the others alone. */
	private static final String RAISE = """
			{$replaceWith: {$cond: [{$gt: ['$token', {$numberLong: '%1$s'}]}, '$$ROOT',
			{_id: '$_id', token: {$numberLong: '%1$s'}, usedAt: '$$NOW', uses: {$sum: ['$uses', 1]}}]}}""";

	private static final Bson USE = Updates.combine(Updates.inc("uses", 1), Updates.currentDate("usedAt"));

	private static final Logger logger = Loggers.get(MongoFence.class);

	private final WarnOnce warnOnce = new WarnOnce(logger);

	private final Ticker ticker;

	/** The holders in this process, beginning with the one that was used longest ago. */
	private final Map<Holder, Usage> holders = new LinkedHashMap<>(16, 0.75f, true);

	/** Creates a fence, which all transactions of a process have to share. */
	public MongoFence(Ticker ticker) {
		this.ticker = ticker;
	}

	/** Returns whether a failure means that the user lacks a right. */
	public static boolean isForbidden(RuntimeException failure) {
		return failure instanceof MongoServerException answer && MongoFailures.isForbidden(answer);
	}

	/** Returns whether a failure means that {@link Slots#raise} has run out of time. */
	public static boolean isTimeout(RuntimeException failure) {
		return isClientTimeout(failure) || failure instanceof MongoExecutionTimeoutException
				|| (failure instanceof MongoBulkWriteException bulk && bulk.getWriteErrors()
					.stream()
					.anyMatch((error) -> error.getCategory() == ErrorCategory.EXECUTION_TIMEOUT));
	}

	private static boolean isClientTimeout(RuntimeException failure) {
		try {
			return failure instanceof MongoOperationTimeoutException;
		}
		catch (LinkageError ex) {
			// The class is alpha. Without it, the caller gets the driver's own exception
			return false;
		}
	}

	/**
	 * Returns whether a failure of {@link Slots#enter} means that the slot has changed
	 * since the transaction took its snapshot.
	 */
	public static boolean isConflict(RuntimeException failure) {
		return failure instanceof MongoServerException answer && answer.getCode() == WRITE_CONFLICT;
	}

	/** Returns whether the requests for a database go through a router. */
	public static boolean isRouted(MongoDatabase database) {
		try {
			return "isdbgrid".equals(database.runCommand(new BsonDocument("hello", new BsonInt32(1))).get("msg"));
		}
		catch (MongoCommandException ex) {
			if (ex.getCode() != COMMAND_NOT_FOUND) {
				throw ex;
			}
			return "isdbgrid".equals(database.runCommand(new BsonDocument("isMaster", new BsonInt32(1))).get("msg"));
		}
	}

	/**
	 * Creates the collection, with the index that removes unused slots. A collection that
	 * is not the library's alone stays as it is.
	 */
	public Owner prepare(MongoDatabase database) {
		return new FenceCollection(database, outside(database)).prepare();
	}

	private static MongoCollection<BsonDocument> inside(MongoDatabase database) {
		return database.getCollection(COLLECTION, BsonDocument.class).withReadPreference(ReadPreference.primary());
	}

	private static MongoCollection<BsonDocument> outside(MongoDatabase database) {
		return inside(database).withReadConcern(ReadConcern.LOCAL).withWriteConcern(WriteConcern.MAJORITY);
	}

	/**
	 * Reserves the slots for one transaction, without a request.
	 * @param database the name of the transaction's database
	 * @param tokens the tokens by stored name. Only a writer has more than one
	 */
	public synchronized Slots reserve(String database, Map<String, Long> tokens) {
		List<Slot> slots = new ArrayList<>();
		tokens.forEach((name, token) -> {
			Holder holder = new Holder(database, name, token);
			Usage usage = this.holders.computeIfAbsent(holder, (key) -> new Usage());
			int number = usage.reserved.nextClearBit(0);
			usage.reserved.set(number);
			slots.add(new Slot(holder, usage, number));
		});
		Iterator<Usage> oldest = this.holders.values().iterator();
		while (this.holders.size() > MAX_REMEMBERED && oldest.hasNext()) {
			if (oldest.next().reserved.isEmpty()) {
				oldest.remove();
			}
		}
		return new Slots(slots);
	}

	/** Whose the collection with the name {@link #COLLECTION} is. */
	public enum Owner {

		/** The collection is new, or has nothing but slots. */
		LIBRARY,

		/** The collection has another purpose, so no slot may be written into it. */
		APPLICATION,

		/** Version 0.4 has written its slots among the documents of the application. */
		BOTH

	}

	/** The stored name and the token of a lease, for one database. */
	private record Holder(String database, String name, long token) {
	}

	/** How one holder uses its slots. The fence's monitor guards it. */
	private static final class Usage {

		private final BitSet reserved = new BitSet();

		private final Map<Integer, Long> raisedAt = new HashMap<>();

	}

	/** One document of one transaction. */
	private record Slot(Holder holder, Usage usage, int number) {

		boolean isRaised(long now) {
			Long raisedAt = this.usage.raisedAt.get(this.number);
			return raisedAt != null && now - raisedAt < REMEMBER_NANOS;
		}

		/** Returns the writes that raise this slot, and then all others of its name. */
		List<WriteModel<BsonDocument>> raise() {
			List<BsonDocument> raise = List.of(BsonDocument.parse(RAISE.formatted(this.holder.token())));
			Bson others = Filters.and(all(), Filters.ne("token", this.holder.token()));
			return List.of(
					new UpdateOneModel<>(Filters.eq("_id", id(this.number)), raise, new UpdateOptions().upsert(true)),
					new UpdateManyModel<>(others, raise));
		}

		Bson unchanged() {
			return Filters.and(Filters.eq("_id", id(this.number)), Filters.eq("token", this.holder.token()));
		}

		Bson overtaken() {
			return Filters.and(all(), Filters.gt("token", this.holder.token()));
		}

		Bson all() {
			return Filters.and(Filters.gte("_id", id(0)), Filters.lte("_id", id(Integer.MAX_VALUE)));
		}

		private BsonDocument id(int slot) {
			return new BsonDocument("lock", new BsonString(this.holder.name())).append("slot", new BsonInt32(slot));
		}

	}

	/**
	 * The documents with which one transaction enters together. One thread at a time uses
	 * them.
	 */
	public final class Slots {

		private final List<Slot> slots;

		private Slots(List<Slot> slots) {
			this.slots = slots;
		}

		/**
		 * Raises the tokens before the first statement of a transaction, and waits for
		 * the open transactions of former holders.
		 * @param database the database without a session
		 * @param seconds how long to wait, unless the client has a shorter timeout
		 * @return {@code false} if a later holder has raised a token
		 */
		public boolean raise(MongoDatabase database, int seconds) {
			long now = MongoFence.this.ticker.nanos();
			List<Slot> due;
			synchronized (MongoFence.this) {
				due = this.slots.stream().filter((slot) -> !slot.isRaised(now)).toList();
			}
			if (due.isEmpty()) {
				return true;
			}
			if (!raiseIn(limited(database, seconds), due)) {
				return false;
			}
			synchronized (MongoFence.this) {
				due.forEach((slot) -> slot.usage().raisedAt.put(slot.number(), now));
			}
			return true;
		}

		/**
		 * Enters with a transaction after {@link #raise}.
		 * @param database the database with the session of the transaction
		 * @return {@code false} if a slot does not have its token any more
		 */
		public boolean enter(MongoDatabase database) {
			MongoCollection<BsonDocument> fence = inside(database);
			Bson unchanged = anyOf(Slot::unchanged);
			long matched = (isSingle() ? fence.updateOne(unchanged, USE) : fence.updateMany(unchanged, USE))
				.getMatchedCount();
			if (matched == this.slots.size()) {
				return true;
			}
			forget();
			return false;
		}

		/**
		 * Returns whether a later holder is the reason why {@link #enter} has failed.
		 * @param database the database without a session
		 * @param seconds how long to wait, unless the client has a shorter timeout
		 */
		public boolean isOvertaken(MongoDatabase database, int seconds) {
			// Raising several slots would wait for the failed transaction itself, which
			// may have changed some of them. An update needs no right to read
			return isSingle() ? !raise(database, seconds)
					: limited(database, seconds).updateMany(anyOf(Slot::overtaken), FenceCollection.NO_CHANGE)
						.getMatchedCount() > 0;
		}

		/** Makes the next {@link #raise} ask the database. */
		public void forget() {
			synchronized (MongoFence.this) {
				this.slots.forEach((slot) -> slot.usage().raisedAt.remove(slot.number()));
			}
		}

		/**
		 * Lets a router and the shards look up where the slots are, which they cannot do
		 * in the middle of a transaction. It changes nothing, and waits for no holder.
		 * @param database the database without a session
		 */
		public void locate(MongoDatabase database) {
			outside(database).withWriteConcern(WriteConcern.W1).updateMany(anyOf(Slot::all), FenceCollection.NO_CHANGE);
		}

		/**
		 * Raises the tokens within a running transaction, whose snapshot would not show a
		 * write from outside. Instead of waiting, it fails with a write conflict.
		 * @param database the database with the session of the transaction
		 * @return {@code false} if a later holder has raised a token
		 */
		public boolean join(MongoDatabase database) {
			return raiseIn(inside(database), this.slots);
		}

		/** Frees the slots after their transaction has ended. Call this method once. */
		public void release() {
			synchronized (MongoFence.this) {
				this.slots.forEach((slot) -> slot.usage().reserved.clear(slot.number()));
			}
		}

		private boolean isSingle() {
			return this.slots.size() == 1;
		}

		private Bson anyOf(Function<Slot, Bson> filter) {
			return isSingle() ? filter.apply(this.slots.get(0)) : Filters.or(this.slots.stream().map(filter).toList());
		}

		private MongoCollection<BsonDocument> limited(MongoDatabase database, int seconds) {
			try {
				Long own = database.getTimeout(TimeUnit.MILLISECONDS);
				long millis = Math.min(seconds * 1000L, (own != null && own > 0) ? own : Long.MAX_VALUE);
				return outside(database).withTimeout(millis, TimeUnit.MILLISECONDS);
			}
			catch (LinkageError ex) {
				// The driver marks its timeouts as alpha. The fence is safe without them
				MongoFence.this.warnOnce.atWarn()
					.log("MongoDB transactions under a lock are still fenced, but 'lock.fence-wait-time' does not "
							+ "limit their wait for a former holder, because another library has changed: {}. Use the "
							+ "version of MongoDB's driver that a supported Spring Boot manages, or update "
							+ "lock-spring-boot-starter", ex.toString());
				return outside(database);
			}
		}

		private static boolean raiseIn(MongoCollection<BsonDocument> fence, List<Slot> slots) {
			BulkWriteResult result = fence.bulkWrite(slots.stream().flatMap((slot) -> slot.raise().stream()).toList());
			return result.getMatchedCount() == result.getModifiedCount();
		}

	}

}
