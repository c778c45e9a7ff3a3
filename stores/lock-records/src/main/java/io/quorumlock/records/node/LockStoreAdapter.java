package io.quorumlock.records.node;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.store.LockStore;
import io.quorumlock.store.LockStoreException;
import org.jspecify.annotations.Nullable;

/**
 * Lets a {@link LockStore}, which is the interface that others implement, serve as a
 * {@link RecordStore}. That internal interface has further means, with which MongoDB and
 * etcd save requests.
 */
public final class LockStoreAdapter implements RecordStore {

	/** A larger write batch would keep renewals waiting. */
	private static final int MOST_KEYS = 256;

	/**
	 * The room in a text for a whole key, of which each byte may take three characters.
	 */
	private static final int KEY_ROOM = 3 * 1200 + 1;

	private static final int ORIGIN_BYTES = 16;

	private final LockStore store;

	private final Duration timeout;

	private final LockStore.Limits limits;

	private final LockStore.@Nullable Messages messages;

	/**
	 * Creates an adapter, which closes the store when it is closed.
	 * @param timeout how long each request may take
	 */
	public LockStoreAdapter(LockStore store, Duration timeout) {
		this.store = store;
		this.timeout = timeout;
		this.limits = store.limits();
		this.messages = store.messages().orElse(null);
	}

	@Override
	public void open() {
		run(() -> this.store.open(this.timeout));
	}

	@Override
	public Reading read(List<String> keys) {
		List<String> storedKeys = keys.stream().map(StoreKeyCodec::encodeKey).toList();
		LockStore.Reading reading = ask(() -> this.store.read(storedKeys));
		Map<String, Stored> records = new HashMap<>();
		for (int i = 0; i < keys.size(); i++) {
			LockStore.Stored stored = reading.records().get(storedKeys.get(i));
			if (stored != null) {
				records.put(keys.get(i), decode(storedKeys.get(i), stored));
			}
		}
		// The hash is never empty, which would mean that the store has gone back in time
		String origin = HexFormat.of().formatHex(RecordKeys.sha256(reading.incarnation()), 0, ORIGIN_BYTES);
		Instant time = reading.time();
		return new Reading(records, origin,
				(time != null) ? new Clock(origin, ChronoUnit.MICROS.between(Instant.EPOCH, time)) : null);
	}

	@Override
	public Written write(List<Write> writes, List<String> thenRead) {
		List<LockStore.Write> encoded = new ArrayList<>(writes.size());
		for (Write write : writes) {
			String storedKey = StoreKeyCodec.encodeKey(write.key());
			String text = write.text();
			encoded.add(new LockStore.Write(storedKey, write.version(),
					(text != null) ? StoreKeyCodec.encodeText(write.key(), storedKey, text) : null));
		}
		Map<String, String> made = ask(() -> this.store.writeAll(encoded));
		Map<String, String> versions = new HashMap<>();
		for (int i = 0; i < writes.size(); i++) {
			String version = made.get(encoded.get(i).key());
			if (version != null) {
				versions.put(writes.get(i).key(), version);
			}
		}
		return new Written(versions, null);
	}

	@Override
	public Page list(String prefix, String after) {
		String storedPrefix = StoreKeyCodec.encodePrefix(prefix);
		String last = StoreKeyCodec.encodeKey(after);
		Map<String, Stored> records = new LinkedHashMap<>();
		while (records.isEmpty()) {
			SortedMap<String, LockStore.Stored> page = pageAfter(storedPrefix, last);
			if (page.isEmpty()) {
				return new Page(records, false);
			}
			page.forEach((storedKey, stored) -> {
				String key = StoreKeyCodec.decodeKey(storedKey, stored.text());
				if (key != null && key.startsWith(prefix)) {
					records.put(key, decode(storedKey, stored));
				}
			});
			last = page.lastKey();
		}
		return new Page(records, true);
	}

	private SortedMap<String, LockStore.Stored> pageAfter(String prefix, String after) {
		SortedMap<String, LockStore.Stored> page = ask(() -> this.store.list(prefix, after));
		if (!page.isEmpty() && page.firstKey().compareTo(after) <= 0) {
			// The listing would never end
			throw new RecordStoreException(NodeProblem.unsupported(
					"the store lists keys that are not greater than the given key; correct the method 'list' of "
							+ this.store.getClass().getName()),
					null);
		}
		return page;
	}

	private static Stored decode(String storedKey, LockStore.Stored stored) {
		return new Stored(stored.version(), StoreKeyCodec.decodeText(storedKey, stored.text()));
	}

	@Override
	public int maxKeys() {
		return Math.min(this.limits.maxKeysPerCall(), MOST_KEYS);
	}

	@Override
	public int maxTextLength() {
		return this.limits.maxTextLength() - KEY_ROOM;
	}

	@Override
	public String locate(String key) {
		return "the record with the key '" + StoreKeyCodec.encodeKey(key) + "' in the store that 'lock.nodes' names";
	}

	@Override
	public boolean carriesMessages() {
		return this.messages != null;
	}

	@Override
	public void publish(String text) {
		LockStore.Messages way = this.messages;
		if (way != null) {
			run(() -> way.publish(text));
		}
	}

	@Override
	public void listen(Runnable started, Consumer<String> listener) {
		LockStore.Messages way = this.messages;
		if (way != null) {
			run(() -> way.listen(started, listener));
		}
	}

	@Override
	public void close() {
		this.store.close();
	}

	private static void run(Step step) {
		ask(() -> {
			step.run();
			return step;
		});
	}

	private static <T> T ask(Callable<T> request) {
		try {
			return request.call();
		}
		catch (LockStoreException ex) {
			throw new RecordStoreException(ex.isOutage() ? Kind.UNREACHABLE : Kind.REFUSED,
					String.valueOf(ex.getMessage()), ex.getCause());
		}
		catch (Exception ex) {
			throw new RecordStoreException(Kind.OTHER, "the store has failed with " + ex.getClass().getName(), ex);
		}
	}

	private interface Step {

		void run() throws Exception;

	}

}
