package io.quorumlock.time;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The two clocks of this process. Both are needed: the monotonic one does not step but
 * may stand still while the machine sleeps, the wall clock runs on but may be set.
 */
public interface Ticker {

	/** The monotonic clock, from an arbitrary origin. */
	long nanos();

	/** The wall clock, since the epoch. */
	long wallMicros();

	/** The wall clock, to the microsecond. */
	default Instant now() {
		return Instant.EPOCH.plus(wallMicros(), ChronoUnit.MICROS);
	}

	static Ticker system() {
		return SystemTicker.INSTANCE;
	}

}
