package io.quorumlock.spring.waits;

/**
 * One wait of a role or a job for something in the application.
 *
 * @param subject who waits, as the beginning of a sentence
 * @param cause what the subject waits for. It stays the same while the wait lasts
 * @param advice further sentences, with the remedy
 */
public record ApplicationWait(String subject, String cause, String advice) {

	String summary() {
		return this.subject + " waits for " + this.cause;
	}

	String describe() {
		return summary() + ". " + this.advice;
	}

}
