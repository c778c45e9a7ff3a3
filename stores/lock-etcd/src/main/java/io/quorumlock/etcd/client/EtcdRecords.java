package io.quorumlock.etcd.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Reading;
import io.quorumlock.records.node.RecordStore.Stored;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;
import org.jspecify.annotations.Nullable;

/**
 * Keeps records as keys of an etcd cluster. The version of a record is the revision of
 * its last change. Each request is one linearizable transaction, within the
 * {@link TransactionLimits}.
 * <p>
 * Each write of a record with a lifetime attaches a new lease of etcd, which is never
 * kept alive. A stalled leader can revoke a lease early only by missing a keep-alive
 * (https://github.com/etcd-io/etcd/issues/15247), so no such lease ends before its time.
 * An election starts the time of all leases again. Internal: may change in any version.
 */
public final class EtcdRecords implements RecordStore {

	private static final int PAGE_SIZE = 200;

	private final EtcdSettings settings;

	private final EtcdRequests requests;

	private final RevisionCheck revisions = new RevisionCheck();

	private final RangeEstimator rangeEnds = new RangeEstimator();

	private final Set<EtcdWatchStream> watches = ConcurrentHashMap.newKeySet();

	private volatile @Nullable EtcdCluster cluster;

	private boolean isClosed;

	/** Whether etcd has refused a part of the last request with several writes. */
	private boolean isContended;

	/** Creates a store, which connects when it is opened. */
	public EtcdRecords(EtcdSettings settings) {
		this.settings = settings;
		this.requests = new EtcdRequests(settings.prefix());
	}

	@Override
	public void open() {
		createCluster().choose();
		this.watches.forEach(EtcdWatchStream::endIfMoved);
		query("kv/txn", this.requests.trialWrite(), (answer) -> responses(answer, 1));
	}

	private synchronized EtcdCluster createCluster() {
		if (this.cluster == null && !this.isClosed) {
			try {
				this.cluster = new EtcdCluster(this.settings, this.requests);
			}
			catch (RuntimeException ex) {
				throw (this.settings.ssl() != null) ? EtcdProblems.unusableCertificates(ex) : EtcdCluster.asFailure(ex);
			}
		}
		return cluster();
	}

	@Override
	public Reading read(List<String> keys) {
		return query("kv/txn", this.requests.read(keys), (answer) -> reading(answer, responses(answer, keys.size())));
	}

	/**
	 * {@inheritDoc} A nested transaction for each write costs etcd twice as much as a
	 * plain transaction, so it is used only if some writes are likely to be refused.
	 */
	@Override
	public Written write(List<Write> writes, List<String> thenRead) {
		boolean needsParts = TransactionLimits.needsParts(writes.size() + thenRead.size());
		if (needsParts && TransactionLimits.isTooLarge(this.settings.prefix(), writes, thenRead)) {
			return writeInSeveralRequests(writes, thenRead);
		}
		Map<Long, String> leases = grantLeases(writes);
		if (writes.size() == 1 && !needsParts) {
			return writeOne(writes.get(0), leases, thenRead);
		}
		Written written;
		if (this.isContended || writes.isEmpty()) {
			written = writeEach(writes, leases, thenRead);
		}
		else if (needsParts) {
			written = writeParts(writes, leases, thenRead);
		}
		else {
			written = writeAll(writes, leases, thenRead).orElseGet(() -> writeEach(writes, leases, thenRead));
		}
		this.isContended = written.versions().size() < writes.size();
		return written;
	}

	/** Reads last, so that the incarnation marker vouches for all writes. */
	private Written writeInSeveralRequests(List<Write> writes, List<String> thenRead) {
		Map<String, String> versions = new HashMap<>();
		for (List<Write> some : TransactionLimits.split(writes, TransactionLimits.MAX_PLAIN_KEYS)) {
			versions.putAll(write(some, List.of()).versions());
		}
		Stream<String> refused = writes.stream().map(Write::key).filter((key) -> !versions.containsKey(key));
		return new Written(versions,
				thenRead.isEmpty() ? null : read(Stream.concat(refused, thenRead.stream()).toList()));
	}

	/** Returns the IDs of new leases, one for each lifetime among the writes. */
	private Map<Long, String> grantLeases(List<Write> writes) {
		Map<Long, String> leases = new HashMap<>();
		for (Write write : writes) {
			if (write.lifetimeMillis() > 0) {
				leases.computeIfAbsent(write.lifetimeMillis(), this::grantLease);
			}
		}
		return leases;
	}

	private String grantLease(long millis) {
		// The revision in this answer may be out of date, so it is not recorded
		return call("lease/grant", EtcdRequests.lease((millis + 999) / 1000), (answer) -> {
			String id = answer.body().get("ID").text();
			if (id.isEmpty()) {
				throw new IllegalArgumentException("The answer names no lease");
			}
			return id;
		});
	}

	private Written writeOne(Write write, Map<Long, String> leases, List<String> thenRead) {
		List<String> elseRead = thenRead.isEmpty() ? thenRead
				: Stream.concat(Stream.of(write.key()), thenRead.stream()).toList();
		return call("kv/txn", this.requests.writeAll(List.of(write), leases, thenRead, elseRead), (answer) -> {
			boolean isMade = answer.body().get("succeeded").isTrue();
			List<Json> responses = responses(answer, isMade ? 1 + thenRead.size() : elseRead.size());
			return written(answer, isMade ? List.of(write) : List.of(), thenRead, responses);
		});
	}

	/**
	 * Returns an empty result, and changes nothing, if any of the records has changed.
	 */
	private Optional<Written> writeAll(List<Write> writes, Map<Long, String> leases, List<String> thenRead) {
		return call("kv/txn", this.requests.writeAll(writes, leases, thenRead, List.of()), (answer) -> {
			if (!answer.body().get("succeeded").isTrue()) {
				this.revisions.record(answer.revision(), false, false);
				return Optional.empty();
			}
			return Optional.of(written(answer, writes, thenRead, responses(answer, writes.size() + thenRead.size())));
		});
	}

	/**
	 * Makes the parts in which no record has changed. A second request repeats the writes
	 * of the other parts, so that each write fails alone.
	 */
	private Written writeParts(List<Write> writes, Map<Long, String> leases, List<String> thenRead) {
		List<List<Write>> parts = TransactionLimits.parts(writes);
		List<Write> refused = new ArrayList<>();
		Written first = call("kv/txn", this.requests.writeParts(parts, leases, thenRead), (answer) -> {
			List<Json> outer = responses(answer, parts.size() + TransactionLimits.parts(thenRead).size());
			List<Write> made = new ArrayList<>();
			for (int i = 0; i < parts.size(); i++) {
				boolean isMade = outer.get(i).get("response_txn").get("succeeded").isTrue();
				(isMade ? made : refused).addAll(parts.get(i));
			}
			List<Json> ranges = expect(unnest(outer.subList(parts.size(), outer.size())), thenRead.size());
			return written(answer, made, refused.isEmpty() ? thenRead : List.of(), ranges);
		});
		if (refused.isEmpty()) {
			return first;
		}
		Written second = writeEach(refused, leases, thenRead);
		Map<String, String> versions = new HashMap<>(first.versions());
		versions.putAll(second.versions());
		return new Written(versions, second.after());
	}

	private Written writeEach(List<Write> writes, Map<Long, String> leases, List<String> thenRead) {
		return call("kv/txn", this.requests.writeEach(writes, leases, thenRead), (answer) -> {
			List<Json> outer = responses(answer, writes.size() + thenRead.size());
			List<Write> made = new ArrayList<>();
			List<Json> responses = new ArrayList<>();
			for (int i = 0; i < writes.size(); i++) {
				Json nested = outer.get(i).get("response_txn");
				if (nested.get("succeeded").isTrue()) {
					made.add(writes.get(i));
				}
				responses.addAll(nested.get("responses").items());
			}
			responses.addAll(outer.subList(writes.size(), outer.size()));
			return written(answer, made, thenRead, responses);
		});
	}

	private Written written(EtcdResponse answer, List<Write> made, List<String> thenRead, List<Json> responses) {
		// All changes of a transaction get the same revision
		String revision = Long.toString(answer.revision());
		Map<String, String> versions = new HashMap<>();
		made.forEach((write) -> versions.put(write.key(), (write.text() != null) ? revision : ""));
		this.revisions.record(answer.revision(), !made.isEmpty(), revision.equals(versions.get(MARKER)));
		return new Written(versions, thenRead.isEmpty() ? null : reading(answer, responses));
	}

	/**
	 * Collects the ranges among the responses. The last one is that of the incarnation
	 * marker.
	 */
	private Reading reading(EtcdResponse answer, List<Json> responses) {
		Map<String, Stored> records = new HashMap<>();
		responses.forEach((each) -> collect(each.get("response_range"), records));
		List<Json> marker = responses.get(responses.size() - 1).get("response_range").get("kvs").items();
		// A copy of the marker, in this cluster or in another, has another origin
		String origin = answer.cluster() + "/" + (marker.isEmpty() ? 0 : marker.get(0).get("create_revision").number());
		return new Reading(records, this.revisions.reportFall() ? "" : origin, answer.clock());
	}

	@Override
	public Page list(String prefix, String after) {
		Page page = findPage(prefix, after);
		this.rangeEnds.note(prefix, after, page.hasMore() ? List.copyOf(page.records().keySet()) : List.of());
		return page;
	}

	private Page findPage(String prefix, String after) {
		for (String end : this.rangeEnds.of(prefix, after)) {
			Page page = readPage(this.requests.list(prefix, after, end, PAGE_SIZE));
			if (page.hasMore()) {
				return page;
			}
		}
		return readPage(this.requests.list(prefix, after, PAGE_SIZE));
	}

	private Page readPage(String request) {
		return query("kv/range", request, (answer) -> {
			Map<String, Stored> records = new LinkedHashMap<>();
			collect(answer.body(), records);
			return new Page(records, answer.body().get("more").isTrue());
		});
	}

	private void collect(Json range, Map<String, Stored> records) {
		for (Json pair : range.get("kvs").items()) {
			records.put(this.requests.keyOf(pair), new Stored(Long.toString(pair.get("mod_revision").number()),
					EtcdRequests.decode(pair.get("value"))));
		}
	}

	/** Returns a response for each operation, also if they were sent in parts. */
	private static List<Json> responses(EtcdResponse answer, int operations) {
		List<Json> responses = answer.body().get("responses").items();
		return expect(TransactionLimits.needsParts(operations) ? unnest(responses) : responses, operations);
	}

	private static List<Json> unnest(List<Json> parts) {
		return parts.stream().flatMap((part) -> part.get("response_txn").get("responses").items().stream()).toList();
	}

	private static List<Json> expect(List<Json> responses, int expected) {
		if (responses.size() != expected) {
			throw new IllegalArgumentException("Expected " + expected + " responses, but got " + responses.size());
		}
		return responses;
	}

	@Override
	public int maxKeys() {
		return TransactionLimits.MAX_KEYS;
	}

	@Override
	public boolean keepsLifetimes() {
		return true;
	}

	@Override
	public String locate(String key) {
		return "the key '%s%s%s' in etcd, whose prefix lock.etcd.prefix names".formatted(this.settings.prefix(),
				EtcdRequests.SEPARATOR, key);
	}

	/** Returns whether a message was ever published, whose key is not a record. */
	@Override
	public boolean wasUsed() {
		return query("kv/range", this.requests.probe(), (answer) -> answer.body().get("kvs").exists());
	}

	@Override
	public void publish(String text) {
		query("kv/put", this.requests.put(EtcdRequests.MESSAGES, text), EtcdResponse::revision);
	}

	@Override
	public void listen(Runnable started, Consumer<String> listener) {
		EtcdWatchStream watch = new EtcdWatchStream(cluster(), this.requests, this.settings);
		this.watches.add(watch);
		try {
			watch.run(started, listener);
		}
		catch (IllegalArgumentException ex) {
			throw EtcdProblems.malformed(ex);
		}
		finally {
			this.watches.remove(watch);
		}
	}

	/** Sends a request that changes no record. */
	private <T> T query(String path, String body, Function<EtcdResponse, T> reader) {
		return call(path, body, (answer) -> {
			this.revisions.record(answer.revision(), false, false);
			return reader.apply(answer);
		});
	}

	private <T> T call(String path, String body, Function<EtcdResponse, T> reader) {
		EtcdCluster connected = cluster();
		EtcdResponse answer = connected.call(connected.current(), path, body);
		try {
			return reader.apply(answer);
		}
		catch (IllegalArgumentException ex) {
			throw EtcdProblems.malformed(ex);
		}
	}

	private EtcdCluster cluster() {
		EtcdCluster connected = this.cluster;
		if (connected == null) {
			throw EtcdProblems.closed();
		}
		return connected;
	}

	@Override
	public synchronized void close() {
		this.isClosed = true;
		EtcdCluster connected = this.cluster;
		this.cluster = null;
		if (connected != null) {
			connected.close();
		}
	}

}
