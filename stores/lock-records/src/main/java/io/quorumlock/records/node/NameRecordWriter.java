package io.quorumlock.records.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.quorumlock.node.NameRecord;
import io.quorumlock.records.node.RecordStore.ExpectedMarker;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;

/**
 * Writes names, and makes sure that a write without an answer cannot land later. If a
 * late acquire landed behind its own release, nobody would ever release it.
 */
final class NameRecordWriter {

	private final RecordStoreAccess records;

	/** Writes that give new versions to the names for which a write may be under way. */
	private final List<Write> owed = new ArrayList<>();

	NameRecordWriter(RecordStoreAccess records) {
		this.records = records;
	}

	/** Makes the earlier writes without an answer impossible, unless they were made. */
	void settle() {
		this.records.write(this.owed);
		this.owed.clear();
	}

	/**
	 * Writes names in one request.
	 * @param writes the writes by their names
	 * @param snapshot the snapshot on which the writes were decided
	 */
	Written write(Map<String, Write> writes, RecordSnapshot snapshot, List<String> thenRead) {
		List<Write> all = List.copyOf(writes.values());
		try {
			ExpectedMarker marker = new ExpectedMarker(snapshot.observed().version(),
					snapshot.observed().marker().origin());
			Written written = this.records.store().writeAndConfirm(all, thenRead, marker);
			this.records.note(all, written);
			return written;
		}
		catch (RuntimeException ex) {
			// A name that did not exist is created, and must not be cleaned up at once
			NameRecord empty = NameRecord.UNKNOWN
				.released(snapshot.nowMillis() + this.records.rules().fenceRetentionMillis());
			writes.forEach((name, write) -> this.owed
				.add(snapshot.writeName(name, (write.version() != null) ? snapshot.storedName(name) : empty)));
			throw ex;
		}
	}

}
