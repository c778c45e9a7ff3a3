package io.quorumlock.jdbc.store;

import java.util.Map;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.Mark;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * What one statement has read.
 *
 * @param nowMicros the clock of the database, in microseconds since the epoch
 * @param process the server that has answered
 * @param genuineMark the mark that would be written now
 * @param sessions the session that asks, the one that owns the name and the next in the
 * queue, as far as they exist
 * @param waiterListens whether the instance of the next in the queue listens for
 * messages; {@code true} also if that is not known
 */
public record StoredState(long nowMicros, String process, @Nullable Incarnation incarnation, @Nullable Mark mark,
		Mark genuineMark, StoredName name, Map<SessionId, SessionRecord> sessions, boolean waiterListens) {

}
