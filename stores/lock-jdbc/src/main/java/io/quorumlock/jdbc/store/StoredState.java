package io.quorumlock.jdbc.store;

import java.util.HashMap;
import java.util.Map;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.IncarnationMarker;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * What one statement has read.
 *
 * @param nowMicros the clock of the database, in microseconds since the epoch
 * @param process the server that has answered
 * @param genuineMarker the incarnation marker that would be written now
 * @param sessions the session that asks, the one that owns the name and the next in the
 * queue, as far as they exist
 * @param waiterListens whether the instance of the next in the queue listens for
 * messages; {@code true} also if that is not known
 */
public record StoredState(long nowMicros, String process, @Nullable Incarnation incarnation,
		@Nullable IncarnationMarker marker, IncarnationMarker genuineMarker, NameRow name,
		Map<SessionId, SessionRecord> sessions, boolean waiterListens) {

	/**
	 * Returns this state with the newer value of each key, from the row or from a copy. A
	 * newer value wins even if it has expired, so that the value that it has replaced
	 * does not come back.
	 */
	public StoredState withCopy(Map<String, NameRecord.Value> copy) {
		NameRecord row = this.name.record();
		Map<String, NameRecord.Value> savedValues = new HashMap<>(row.savedValues());
		copy.forEach((key, value) -> savedValues.merge(key, value,
				(own, copied) -> (copied.saved().compareTo(own.saved()) > 0) ? copied : own));
		NameRecord merged = new NameRecord(row.highestToken(), row.grant(), row.keptUntil(), row.queue(),
				row.queueKeptUntil(), savedValues);
		return new StoredState(this.nowMicros, this.process, this.incarnation, this.marker, this.genuineMarker,
				new NameRow(merged, this.name.version()), this.sessions, this.waiterListens);
	}

}
