package io.quorumlock.spring.actuate;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * A duration that is in effect for a locked method, and where it is configured.
 *
 * @param value the duration, {@code null} for no limit
 * @param source the property or annotation that sets it
 */
public record ConfiguredTime(@Nullable Duration value, String source) {

}
