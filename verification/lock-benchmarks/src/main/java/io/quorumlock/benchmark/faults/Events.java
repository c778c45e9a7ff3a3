package io.quorumlock.benchmark.faults;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * What the processes of a trial have reported of each account, by the clock of the
 * machine in milliseconds.
 */
final class Events {

	private final Map<String, List<Long>> times = new ConcurrentHashMap<>();

	static String line(Kind kind, String account) {
		return System.currentTimeMillis() + " " + kind + " " + account;
	}

	/** Answers whether the line is an event. */
	boolean add(String line) {
		String[] parts = line.split(" ", 2);
		return parts.length == 2 && this.times.computeIfAbsent(parts[1], (key) -> new CopyOnWriteArrayList<>())
			.add(Long.parseLong(parts[0]));
	}

	List<Long> all(Kind kind, String account) {
		return List.copyOf(this.times.getOrDefault(kind + " " + account, List.of()));
	}

	boolean has(Kind kind, String account) {
		return !all(kind, account).isEmpty();
	}

	long first(Kind kind, String account, long otherwise) {
		return all(kind, account).stream().findFirst().orElse(otherwise);
	}

	enum Kind {

		/** Of the holder. */
		READ, TOLD, DEPOSITED, FINISHED, RELEASED,

		/** Of the rival. */
		RIVAL_GRANTED, RIVAL_DEPOSITED, PROBED

	}

}
