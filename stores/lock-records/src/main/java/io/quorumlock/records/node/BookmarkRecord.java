package io.quorumlock.records.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.quorumlock.node.worker.CleanupBookmark;
import io.quorumlock.records.node.RecordStore.Reading;
import io.quorumlock.records.node.RecordStore.Stored;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * The record that holds the {@link CleanupBookmark} of the cleanup. A claim only saves
 * work, so any clock of the store is exact enough.
 */
final class BookmarkRecord {

	private final RecordStore store;

	private final Ticker ticker;

	BookmarkRecord(RecordStore store, Ticker ticker) {
		this.store = store;
		this.ticker = ticker;
	}

	/** See {@link io.quorumlock.node.worker.WorkerConnection#claimBookmark}. */
	Optional<String> claim(Duration claim) {
		Reading reading = read();
		CleanupBookmark found = parse(reading.records().get(RecordKeys.BOOKMARK));
		boolean isTaken = !found.isClaimed(reading.roughMillis(this.ticker), claim)
				&& write(found.next(), claim, reading);
		return isTaken ? Optional.of(found.next()) : Optional.empty();
	}

	/** See {@link io.quorumlock.node.worker.WorkerConnection#moveBookmark}. */
	void move(String next, Duration claim) {
		write(next, claim, read());
	}

	private Reading read() {
		return this.store.read(List.of(RecordKeys.BOOKMARK, RecordStore.MARKER));
	}

	/**
	 * Writes nothing without the incarnation marker, which has to be the first record of
	 * a store.
	 */
	private boolean write(String next, Duration claim, Reading reading) {
		Stored former = reading.records().get(RecordKeys.BOOKMARK);
		Write write = new Write(RecordKeys.BOOKMARK, (former != null) ? former.version() : null,
				RecordCodec.join(List.of(next, reading.roughMillis(this.ticker) + claim.toMillis())));
		return reading.records().containsKey(RecordStore.MARKER) && RecordStoreAccess.writeOne(this.store, write);
	}

	private static CleanupBookmark parse(@Nullable Stored stored) {
		try {
			return (stored != null) ? RecordCodec.read(stored.text(), "the cleanup",
					(in) -> new CleanupBookmark(in.string(), in.number())) : CleanupBookmark.NONE;
		}
		catch (UnreadableRecordException ex) {
			return CleanupBookmark.NONE;
		}
	}

}
