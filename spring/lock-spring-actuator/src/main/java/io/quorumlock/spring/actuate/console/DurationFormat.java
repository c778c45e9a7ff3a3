package io.quorumlock.spring.actuate.console;

import java.time.Duration;
import java.util.Locale;

/**
 * Formats durations for people to read.
 */
final class DurationFormat {

	private DurationFormat() {
	}

	static String text(Duration duration) {
		long seconds = duration.toSeconds();
		if (seconds > 0) {
			return (seconds < 100) ? seconds + " s" : (seconds < 6000) ? seconds / 60 + " min" : seconds / 3600 + " h";
		}
		double millis = Math.max(0, duration.toNanos() / 1e6);
		return String.format(Locale.ROOT, (millis < 10) ? "%.1f ms" : "%.0f ms", millis);
	}

}
