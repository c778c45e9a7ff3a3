package io.quorumlock.validation;

import java.time.Duration;

import io.quorumlock.LeaseRequest;
import org.jspecify.annotations.Nullable;

/**
 * Checks that settings are in range, and throws an {@link InvalidSettingException} if
 * they are not. A {@code null} value means that the setting is not set, and is accepted.
 * This class is internal.
 */
public final class Require {

	private Require() {
	}

	public static void positive(String setting, @Nullable Duration value) {
		if (value != null && value.compareTo(Duration.ofMillis(1)) < 0) {
			throw new InvalidSettingException(setting, text(value), "it must be at least 1ms",
					"Set a duration such as '50ms' or '30s'");
		}
		atMost(setting, value, LeaseRequest.MAX_DURATION);
	}

	/**
	 * Like {@link #positive}, but also accepts a duration that is shorter than a
	 * millisecond.
	 */
	public static void aboveZero(String setting, @Nullable Duration value) {
		if (value != null && (value.isZero() || value.isNegative())) {
			positive(setting, value);
		}
		atMost(setting, value, LeaseRequest.MAX_DURATION);
	}

	public static void notNegative(String setting, @Nullable Duration value) {
		if (value != null && value.isNegative()) {
			throw new InvalidSettingException(setting, text(value), "it must not be negative",
					"Set a duration such as '500ms' or '5s', or '0s'");
		}
		atMost(setting, value, LeaseRequest.MAX_DURATION);
	}

	public static void atMost(String setting, @Nullable Duration value, Duration max) {
		if (value != null && value.compareTo(max) > 0) {
			throw new InvalidSettingException(setting, text(value), "it is longer than " + text(max),
					"Set it to at most " + text(max));
		}
	}

	public static void atLeast(String setting, Duration value, String other, Duration min) {
		positive(setting, value);
		if (value.compareTo(min) < 0) {
			throw new InvalidSettingException(setting, text(value), "it is shorter than '" + other + "'",
					"Set it to at least " + text(min));
		}
	}

	public static void within(String setting, double value, double min, double max) {
		// Written so that NaN is refused as well
		if (!(value >= min && value <= max)) {
			throw new InvalidSettingException(setting, value, "it must be between " + min + " and " + max,
					"Set a number in that range, or leave it out");
		}
	}

	/**
	 * Formats a duration as it is written in properties, such as {@code 50ms} or
	 * {@code 30s}.
	 */
	public static String text(Duration value) {
		try {
			long millis = value.toMillis();
			return (value.toNanosPart() == 0 && millis != 0) ? value.toSeconds() + "s" : millis + "ms";
		}
		catch (ArithmeticException ex) {
			return value.toString();
		}
	}

}
