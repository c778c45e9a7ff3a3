package io.quorumlock.records.testing;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.time.Ticker;

/** Deletes records in memory at the end of their lifetimes, as etcd does. */
public final class Lifetimes {

	private final Map<String, Lifetime> running = new TreeMap<>();

	private final MemoryRecords records;

	private final Ticker ticker;

	public Lifetimes(MemoryRecords records, Ticker ticker) {
		this.records = records;
		this.ticker = ticker;
	}

	/** Starts the lifetimes of those writes that were made. */
	public void note(List<Write> writes, Map<String, String> versions) {
		for (Write write : writes) {
			if (versions.containsKey(write.key()) && write.lifetimeMillis() > 0) {
				this.running.put(write.key(), new Lifetime(versions.get(write.key()), this.ticker.nanos(),
						TimeUnit.MILLISECONDS.toNanos(write.lifetimeMillis())));
			}
		}
	}

	/** Starts all lifetimes again, as an election does. */
	public void restart() {
		this.running.replaceAll((key, each) -> new Lifetime(each.version(), this.ticker.nanos(), each.nanos()));
	}

	/** Deletes the records whose time is over, and returns their keys. */
	public Set<String> expire() {
		List<Write> deletions = this.running.entrySet()
			.stream()
			.filter((each) -> this.ticker.nanos() - each.getValue().start() >= each.getValue().nanos())
			.map((each) -> new Write(each.getKey(), each.getValue().version(), null))
			.toList();
		deletions.forEach((write) -> this.running.remove(write.key()));
		return this.records.write(deletions).versions().keySet();
	}

	private record Lifetime(String version, long start, long nanos) {
	}

}
