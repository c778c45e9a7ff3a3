package io.quorumlock.records.testing;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Page;
import io.quorumlock.records.node.RecordStore.Reading;
import io.quorumlock.records.node.RecordStore.Stored;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;

import static org.assertj.core.api.Assertions.assertThat;

/** Records in memory. Each {@link #client()} is a connection to them. */
public final class MemoryRecords {

	private static final int PAGE = 20;

	private final TreeMap<String, Stored> records = new TreeMap<>();

	private final List<BlockingQueue<Optional<String>>> listeners = new CopyOnWriteArrayList<>();

	private long writes;

	private long copies;

	public RecordStore client() {
		return new Client();
	}

	public synchronized Map<String, Stored> records() {
		return Collections.unmodifiableMap(this.records);
	}

	/** Deletes all records, which ends all listening. */
	public synchronized void wipe() {
		this.records.clear();
		this.listeners.forEach((listener) -> listener.add(Optional.empty()));
	}

	/** Returns a task that restores the present records as a copy. */
	public synchronized Runnable backup() {
		Map<String, Stored> copy = new TreeMap<>(this.records);
		return () -> {
			synchronized (this) {
				wipe();
				this.records.putAll(copy);
				this.copies++;
			}
		};
	}

	public synchronized Reading read(List<String> keys) {
		Map<String, Stored> found = new HashMap<>();
		keys.stream().filter(this.records::containsKey).forEach((key) -> found.put(key, this.records.get(key)));
		return new Reading(found, "copy " + this.copies, null);
	}

	public synchronized Written write(List<Write> all) {
		Map<String, String> versions = new HashMap<>();
		for (Write write : all) {
			Stored present = this.records.get(write.key());
			if (Objects.equals(write.version(), (present != null) ? present.version() : null)) {
				String version = (write.text() != null) ? Long.toString(++this.writes) : "";
				this.records.compute(write.key(),
						(key, former) -> (write.text() != null) ? new Stored(version, write.text()) : null);
				versions.put(write.key(), version);
			}
		}
		return new Written(versions, null);
	}

	public synchronized Page list(String prefix, String after) {
		Map<String, Stored> page = new LinkedHashMap<>();
		for (Map.Entry<String, Stored> each : this.records.tailMap(after.isEmpty() ? prefix : after, after.isEmpty())
			.entrySet()) {
			if (page.size() == PAGE || !each.getKey().startsWith(prefix)) {
				break;
			}
			page.put(each.getKey(), each.getValue());
		}
		return new Page(page, page.size() == PAGE);
	}

	private final class Client implements RecordStore {

		private final BlockingQueue<Optional<String>> savedValues = new LinkedBlockingQueue<>();

		@Override
		public void open() {
		}

		@Override
		public Reading read(List<String> keys) {
			requireLimit(keys.size());
			return MemoryRecords.this.read(keys);
		}

		@Override
		public Written write(List<Write> writes, List<String> thenRead) {
			requireLimit(writes.size() + thenRead.size());
			assertThat(writes.stream().mapToInt((write) -> Objects.toString(write.text()).length()).sum())
				.isLessThanOrEqualTo(MAX_WRITE_BYTES);
			return MemoryRecords.this.write(writes);
		}

		private void requireLimit(int keys) {
			assertThat(keys).isBetween(1, maxKeys());
		}

		@Override
		public Page list(String prefix, String after) {
			return MemoryRecords.this.list(prefix, after);
		}

		@Override
		public int maxKeys() {
			return 16;
		}

		@Override
		public void publish(String text) {
			MemoryRecords.this.listeners.forEach((listener) -> listener.add(Optional.of(text)));
		}

		@Override
		public void listen(Runnable started, Consumer<String> listener) {
			MemoryRecords.this.listeners.add(this.savedValues);
			try {
				started.run();
				for (Optional<String> text = this.savedValues.take(); text
					.isPresent(); text = this.savedValues.take()) {
					listener.accept(text.get());
				}
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
			finally {
				MemoryRecords.this.listeners.remove(this.savedValues);
			}
		}

		@Override
		public void close() {
			this.savedValues.add(Optional.empty());
		}

	}

}
