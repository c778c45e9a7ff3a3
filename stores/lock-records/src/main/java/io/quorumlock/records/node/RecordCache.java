package io.quorumlock.records.node;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

import io.quorumlock.records.node.RecordStore.Stored;
import io.quorumlock.records.node.RecordStore.Write;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the records that this instance has last seen. They may be out of date, so
 * they only serve to guess what a conditional write will find.
 */
final class RecordCache {

	private static final int MAX_NAMES = 8192;

	/** The longest text of a record that is cached. Longer ones contain saved values. */
	private static final int MAX_TEXT_LENGTH = 512;

	/** Stands for a record that exists, but is too large to remember. */
	private static final Stored TOO_LARGE = new Stored("", "");

	/** The names, with the least recently used name first. */
	private final Map<String, Stored> names = new LinkedHashMap<>(16, 0.75f, true);

	private final Map<String, Stored> sessions = new HashMap<>();

	/** Notes the state of a record, which is {@code null} if it does not exist. */
	void note(String key, @Nullable Stored stored) {
		Map<String, Stored> records = recordsOf(key);
		if (stored == null) {
			records.remove(key);
			return;
		}
		records.put(key, (records == this.names && stored.text().length() > MAX_TEXT_LENGTH) ? TOO_LARGE : stored);
		if (this.names.size() > MAX_NAMES) {
			this.names.remove(this.names.keySet().iterator().next());
		}
	}

	/** Notes a write that the store has made. */
	void note(Write write, String version) {
		String text = write.text();
		note(write.key(), (text != null) ? new Stored(version, text) : null);
	}

	/** Returns a record, or {@code null} if it probably does not exist. */
	@Nullable Stored recall(String key) {
		return recordsOf(key).get(key);
	}

	/** Returns whether the state of a record can be guessed. */
	boolean canGuess(String key) {
		return !TOO_LARGE.equals(recall(key));
	}

	void keepSessions(Set<String> keys) {
		this.sessions.keySet().retainAll(keys);
	}

	void clear() {
		this.names.clear();
		this.sessions.clear();
	}

	private Map<String, Stored> recordsOf(String key) {
		return key.startsWith(RecordKeys.NAMES) ? this.names : this.sessions;
	}

}
