package io.quorumlock.records;

import java.io.Serial;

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

}
