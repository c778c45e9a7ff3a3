package io.quorumlock.records.node;

import java.util.List;

import io.quorumlock.node.SessionRecord;

/**
 * The record of a session.
 *
 * @param clock the name of the clock by which the session expires
 * @param millis how long the session had left when it was written. Instances with another
 * clock count this time themselves
 */
record StoredSession(SessionRecord record, String clock, long millis) {

	static StoredSession of(String text) {
		return RecordCodec.read(text, "a session",
				(in) -> new StoredSession(
						new SessionRecord(in.string(), in.string(), in.number(), in.number(), in.number()), in.string(),
						in.number()));
	}

	String text() {
		return RecordCodec.join(List.of(this.record.holder(), this.record.replyChannel(), this.record.incarnation(),
				this.record.connection(), this.record.expiresAt(), this.clock, this.millis));
	}

}
