package com.example.names;

import java.io.PrintStream;

import io.quorumlock.election.RevokeCause;
import io.quorumlock.testkit.junit.RealTime;

/**
 * Writes the events of an instance for the {@link History}. A line has the kind of event,
 * its beginning and its end on the monotonic clock, and details.
 */
@RealTime
record Reporter(PrintStream output) {

	static final String PREFIX = "event ";

	void call(long begin, long order, long token) {
		write(Kind.CALL, begin, order + " " + token);
	}

	void failedCall(long begin, Exception failure) {
		write(Kind.FAILED_CALL, begin, failure.toString().replace('\n', ' '));
	}

	void lostLock() {
		write(Kind.LOST_LOCK, System.nanoTime(), "its lasting lock");
	}

	void granted() {
		write(Kind.GRANTED_ROLE, System.nanoTime(), "granted");
	}

	void revoked(RevokeCause cause) {
		write(Kind.LOST_ROLE, System.nanoTime(), cause.toString());
	}

	private void write(Kind kind, long begin, String details) {
		this.output.println(PREFIX + kind + " " + begin + " " + System.nanoTime() + " " + details);
	}

	enum Kind {

		CALL, FAILED_CALL, LOST_LOCK, GRANTED_ROLE, LOST_ROLE

	}

}
