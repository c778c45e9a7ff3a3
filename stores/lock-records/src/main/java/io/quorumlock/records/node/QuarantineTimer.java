package io.quorumlock.records.node;

import java.util.List;
import java.util.Map;

import io.quorumlock.node.Incarnation;
import io.quorumlock.records.node.RecordStore.Stored;
import io.quorumlock.records.node.RecordStore.Write;

/**
 * Lets a store that {@linkplain RecordStore#keepsLifetimes() keeps lifetimes} count the
 * time of a quarantine. Without it, each new instance would have to count the whole time
 * itself, and a short process would never see the end.
 * <p>
 * The timer is a record whose lifetime is the rest of the quarantine. A second record
 * names the timer, and is written only once the timer exists. A timer that is named and
 * missing has therefore run out.
 */
final class QuarantineTimer {

	private final RecordStore store;

	QuarantineTimer(RecordStore store) {
		this.store = store;
	}

	/**
	 * Returns whether the timer of a quarantine has run out, and starts the timer if no
	 * instance has done so.
	 * @param nowMicros the time that this instance is sure of, by the clock that began
	 * the quarantine
	 */
	boolean hasRunOut(Incarnation incarnation, long nowMicros) {
		if (!this.store.keepsLifetimes() || incarnation.longestLeaseMillis() == 0) {
			return false;
		}
		// A quarantine that is prolonged gets another timer
		long end = incarnation.quarantineEnd();
		String timer = RecordKeys.TIMERS + incarnation.startedAt() + "-" + end;
		String naming = RecordCodec.join(List.of(timer));
		Map<String, Stored> found = this.store.read(List.of(RecordKeys.QUARANTINE, timer, RecordStore.MARKER))
			.records();
		Stored named = found.get(RecordKeys.QUARANTINE);
		if (named != null && named.text().equals(naming)) {
			return !found.containsKey(timer);
		}
		boolean runs = found.containsKey(timer)
				|| write(new Write(timer, null, naming).lasting((end - nowMicros) / 1000 + 1));
		if (runs && (named == null || namesATimer(named))) {
			write(new Write(RecordKeys.QUARANTINE, (named != null) ? named.version() : null, naming));
		}
		return false;
	}

	private static boolean namesATimer(Stored record) {
		return record.text().startsWith(RecordCodec.join(List.of(RecordKeys.TIMERS)));
	}

	private boolean write(Write write) {
		return RecordStoreAccess.writeOne(this.store, write);
	}

}
