package io.quorumlock.verification.jobs.simulation;

import java.time.Instant;
import java.util.stream.Stream;

/** A rule that a random history has broken. */
final class Violation extends AssertionError {

	private static final long serialVersionUID = 1;

	private final Instant at;

	private Violation(Instant at, String message) {
		super(message);
		this.at = at;
	}

	static void unless(boolean holds, Instant at, String format, Object... arguments) {
		if (!holds) {
			throw new Violation(at,
					format.formatted(Stream.of(arguments)
						.map((each) -> (each instanceof Instant time) ? Deployment.time(time) : each)
						.toArray()));
		}
	}

	/** Returns the time at which the trace is of most interest. */
	Instant at() {
		return this.at;
	}

}
