package io.quorumlock.mongodb.store;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoNamespace;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.node.worker.WorkerNode;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps records in an unsharded collection of MongoDB. It manages the life of a
 * {@link DedicatedClient}, and hands the requests to {@link RecordCollection} and
 * {@link MongoMessages}.
 */
public final class MongoRecords implements RecordStore {

	/** The default name of the collection. */
	public static final String DEFAULT_COLLECTION = "lock_records";

	private static final Logger logger = Loggers.get(MongoRecords.class);

	/**
	 * Room for the names of a whole group of operations, their sessions and the
	 * incarnation marker.
	 */
	private static final int MAX_KEYS = WorkerNode.MAX_OPERATIONS + 64;

	/**
	 * After its primary has frozen, a replica set with the default settings confirms no
	 * write for up to 23 seconds. The rest is the time to reconnect and to renew.
	 */
	private static final Duration LONGEST_ELECTION = Duration.ofSeconds(27);

	/**
	 * How long a client may fail before it is replaced. The driver never accepts a
	 * replica set that was set up anew, because it takes its primary for a former one.
	 */
	private static final long REPLACE_NANOS = TimeUnit.SECONDS.toNanos(30);

	private final MongoClientSettings settings;

	private final MongoNamespace namespace;

	private final Duration timeout;

	private volatile @Nullable Link link;

	private volatile boolean closed;

	private volatile boolean hasElections;

	/** The session of the last {@link #open()}, or {@code null} if that has failed. */
	private @Nullable RecordCollection records;

	private long failingSince;

	private final WarnOnce warnOnce = new WarnOnce(logger);

	/**
	 * Creates a store, which neither connects nor starts a thread before it is opened.
	 * @param applicationSettings the settings from which the addresses, the credentials
	 * and TLS are taken
	 * @param collection the collection of the records. A second collection has the same
	 * name with the suffix {@code _messages}
	 * @param timeout how long a request may take
	 * @throws IllegalArgumentException if a name cannot be used
	 */
	public MongoRecords(MongoClientSettings applicationSettings, String database, String collection, Duration timeout) {
		if (database.equals("local")) {
			throw new IllegalArgumentException("Locks cannot be kept in the database 'local', which is not replicated");
		}
		this.namespace = new MongoNamespace(database, collection);
		this.settings = DedicatedClientSettings.from(applicationSettings, timeout);
		this.timeout = timeout;
	}

	@Override
	public void open() {
		long now = Ticker.system().nanos();
		if (this.records != null) {
			this.records.close();
			this.records = null;
			this.failingSince = now;
		}
		Link former = this.link;
		if (former == null || now - this.failingSince > REPLACE_NANOS) {
			this.failingSince = now;
			DedicatedClient created = connect();
			if (former == null) {
				created.awaitFirstContact(this.timeout);
			}
			else {
				former.client().close();
			}
		}
		DedicatedClient client = link().client();
		this.records = client.call(() -> begin(client));
	}

	private synchronized DedicatedClient connect() {
		if (this.closed) {
			throw MongoFailures.exception(MongoFailures.CLOSED);
		}
		DedicatedClient client = new DedicatedClient(this.settings, this.namespace.getDatabaseName());
		this.link = new Link(client, new MongoMessages(client, this.namespace.getCollectionName(),
				DedicatedClientSettings.millis(this.timeout)));
		return client;
	}

	private RecordCollection begin(DedicatedClient client) {
		MongoTopology topology = client.checkServer();
		this.hasElections = topology.hasElections();
		warnOfImitation(client);
		RecordCollection opened = new RecordCollection(client, this.namespace.getCollectionName(),
				DedicatedClientSettings.millis(this.timeout), topology);
		try {
			opened.begin();
			return opened;
		}
		catch (RuntimeException ex) {
			opened.close();
			throw ex;
		}
	}

	private void warnOfImitation(DedicatedClient client) {
		if (client.lacksTopologyVersion()) {
			this.warnOnce.atWarn()
				.log("The server for locks lacks 'topologyVersion' in its answer to 'hello', so it probably only "
						+ "imitates MongoDB. The library uses it, but cannot notice its restarts, and has not been "
						+ "tested on it, so two instances may hold the same lock. Set 'lock.nodes' to MongoDB itself "
						+ "or to another store");
		}
	}

	private Link link() {
		Link current = this.link;
		if (current == null || this.closed) {
			throw MongoFailures.exception(MongoFailures.CLOSED);
		}
		return current;
	}

	private <T> T withRecords(Function<RecordCollection, T> requests) {
		RecordCollection current = this.records;
		if (current == null) {
			throw MongoFailures.exception(MongoFailures.CLOSED);
		}
		return link().client().call(() -> requests.apply(current));
	}

	private void withMessages(Consumer<MongoMessages> requests) {
		Link current = link();
		current.client().call(() -> {
			requests.accept(current.messages());
			return true;
		});
	}

	@Override
	public Reading read(List<String> keys) {
		return withRecords((collection) -> collection.read(keys));
	}

	@Override
	public Written write(List<Write> writes, List<String> thenRead) {
		return writes.isEmpty() ? new Written(Map.of(), null)
				: withRecords((collection) -> collection.write(writes, thenRead));
	}

	@Override
	public Written writeAndConfirm(List<Write> writes, List<String> thenRead, ExpectedMarker marker) {
		return withRecords((collection) -> collection.writeAndConfirm(writes, thenRead, marker));
	}

	@Override
	public Page list(String prefix, String after) {
		return withRecords((collection) -> collection.list(prefix, after));
	}

	@Override
	public int maxKeys() {
		return MAX_KEYS;
	}

	@Override
	public Duration longestElection() {
		return this.hasElections ? LONGEST_ELECTION : Duration.ZERO;
	}

	@Override
	public String locate(String key) {
		return "the document '%s' in the collection '%s', which lock.mongodb.collection names".formatted(key,
				this.namespace.getCollectionName());
	}

	@Override
	public boolean wasUsed() {
		Link current = link();
		return current.client().call(current.messages()::exists);
	}

	@Override
	public void publish(String text) {
		withMessages((messages) -> messages.publish(text));
	}

	@Override
	public void listen(Runnable started, Consumer<String> listener) {
		withMessages((messages) -> messages.listen(started, listener));
	}

	@Override
	public void close() {
		Link last;
		synchronized (this) {
			last = this.closed ? null : this.link;
			this.closed = true;
		}
		if (last != null) {
			last.client().close();
		}
	}

	/** A client with the messages that go through it. */
	private record Link(DedicatedClient client, MongoMessages messages) {
	}

}
