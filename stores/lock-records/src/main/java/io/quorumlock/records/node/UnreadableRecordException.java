package io.quorumlock.records.node;

import java.io.Serial;

import io.quorumlock.node.NodeProblem;

/**
 * Thrown when a record is damaged or has a newer format. Such a record is never changed.
 * The message is a phrase that says what to do, and does not quote the record.
 */
final class UnreadableRecordException extends RuntimeException {

	@Serial
	private static final long serialVersionUID = 1L;

	UnreadableRecordException(String reason) {
		super(reason);
	}

	String reason() {
		return String.valueOf(getMessage());
	}

	/** Returns the failure of a store that cannot be used without this record. */
	RecordStoreException asFailureOf(RecordStore store, String key) {
		return new RecordStoreException(NodeProblem.Kind.REFUSED, reason() + ". The record is " + store.locate(key)
				+ ". If it belongs to something else, leave it alone and change that property", null);
	}

}
