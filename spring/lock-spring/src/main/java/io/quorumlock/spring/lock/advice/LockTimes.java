package io.quorumlock.spring.lock.advice;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.convert.DurationStyle;

/**
 * The durations of a lock, as an annotation or the properties under {@code lock.locks}
 * set them. A component is {@code null} if it is not set there.
 */
public record LockTimes(@Nullable Duration leaseTime, @Nullable Duration waitTime, @Nullable Duration maxHold,
		@Nullable Duration minHold, @Nullable Duration retain) {

	public static final LockTimes UNSET = new LockTimes(null, null, null, null, null);

	private static final Pattern PART = Pattern
		.compile("\\s*(\\d+(?:\\.\\d+)?)\\s*(ms|millis(?:econds)?|s(?:ec(?:ond)?s?)?|m(?:in(?:ute)?s?)?|"
				+ "h(?:ours?)?|d(?:ays?)?)\\s*");

	/**
	 * Returns whether a duration is a bare number. Spring would read it as milliseconds,
	 * although its author may have meant seconds.
	 * @return {@code false} if the duration has a unit or is zero
	 */
	public static boolean lacksUnit(String text) {
		return text.matches("\\s*[+-]?\\d*[1-9]\\d*\\s*");
	}

	/** Returns these durations, with each missing one taken from the given durations. */
	LockTimes or(LockTimes others) {
		return new LockTimes(or(this.leaseTime, others.leaseTime), or(this.waitTime, others.waitTime),
				or(this.maxHold, others.maxHold), or(this.minHold, others.minHold), or(this.retain, others.retain));
	}

	private static @Nullable Duration or(@Nullable Duration first, @Nullable Duration second) {
		return (first != null) ? first : second;
	}

	/**
	 * Suggests how to write a malformed duration such as {@code 30 s}, {@code 0.5m} or
	 * {@code 1m30s}.
	 * @return the advice, or {@code null} if the text is well-formed or its meaning is
	 * unclear
	 */
	public static @Nullable String remedy(String text) {
		Matcher part = PART.matcher(text.toLowerCase(Locale.ROOT));
		double millis = 0;
		while (part.lookingAt()) {
			String unit = part.group(2).matches("ms|milli.*") ? "ms" : part.group(2).substring(0, 1);
			millis += Double.parseDouble(part.group(1)) * DurationStyle.SIMPLE.parse("1" + unit).toMillis();
			part.region(part.end(), part.regionEnd());
		}
		if (millis < 1 || part.regionStart() < part.regionEnd() || text.matches("\\d+(ms|[smhd])")) {
			return null;
		}
		long whole = Math.round(millis);
		return "Write '" + ((whole % 1000 == 0) ? whole / 1000 + "s" : whole + "ms")
				+ "': a whole number and one unit, without a space";
	}
}
