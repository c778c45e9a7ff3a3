package io.quorumlock.spring.actuate;

import io.quorumlock.quorum.engine.ForcedReleaseReport;

/**
 * The response to a request to release a lock by force.
 *
 * @param result {@code DONE} if this instance held the lock with the given token,
 * {@code ASKED} if another instance holds it and was asked to release it,
 * {@code UNREACHABLE} if the request cannot reach that instance or is not accepted there,
 * {@code NOT_HELD} if no instance holds it with that token, {@code INVALID} if an
 * argument is invalid, or {@code NO_ANSWER} if the store did not answer in time
 * @param message an explanation for the operator
 */
public record ForcedRelease(String result, String message) {

	static final String DONE = "DONE";

	static final String ASKED = "ASKED";

	static final String UNREACHABLE = "UNREACHABLE";

	static final String NOT_HELD = "NOT_HELD";

	static final String INVALID = "INVALID";

	static final String NO_ANSWER = "NO_ANSWER";

	/**
	 * Describes the outcome of a request to another instance.
	 * @param caveat continues the message if the request is on its way
	 */
	static ForcedRelease of(ForcedReleaseReport report, String caveat) {
		String instance = "Instance " + report.holder();
		return switch (report.delivery()) {
			case SAVED ->
				new ForcedRelease(ASKED, instance + " was asked to release it. If that instance is running and "
						+ "still works under the lock, it does so within 15 seconds" + caveat);
			case UNAVAILABLE -> new ForcedRelease(NO_ANSWER, CommandOutcome.STORE_UNAVAILABLE);
			case SENT ->
				new ForcedRelease(ASKED, instance + " was asked to release it. If the lock is still held under "
						+ "that token in a moment, send the request to that instance" + caveat);
			case UNCONFIRMED -> noAnswer();
			case NOT_ACCEPTED -> new ForcedRelease(UNREACHABLE, "Not done: instance " + report.holder()
					+ " holds the lock, but accepts no forced release. That needs " + CommandOutcome.access("locks"));
			case UNREACHABLE -> new ForcedRelease(UNREACHABLE,
					"Not done: the request cannot reach instance " + report.holder()
							+ ". It may run an older version or belong to another application, or the store may refuse "
							+ "messages. Send the request to that instance");
		};
	}

	static ForcedRelease noAnswer() {
		return new ForcedRelease(NO_ANSWER, "No answer yet: the lock may still be released, so check it again");
	}

}
