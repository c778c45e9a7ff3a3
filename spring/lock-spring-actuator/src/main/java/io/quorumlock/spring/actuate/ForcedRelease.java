package io.quorumlock.spring.actuate;

/**
 * The response to a request to release a lock by force.
 *
 * @param result {@code DONE} if this instance held the lock with the given token,
 * {@code ASKED} if another instance holds it and was asked to release it,
 * {@code NOT_HELD} if no instance holds it with that token, {@code INVALID} if an
 * argument is invalid, or {@code NO_ANSWER} if the store did not answer in time
 * @param message an explanation for the operator
 */
public record ForcedRelease(String result, String message) {

	static final String DONE = "DONE";

	static final String ASKED = "ASKED";

	static final String NOT_HELD = "NOT_HELD";

	static final String INVALID = "INVALID";

	static final String NO_ANSWER = "NO_ANSWER";

}
