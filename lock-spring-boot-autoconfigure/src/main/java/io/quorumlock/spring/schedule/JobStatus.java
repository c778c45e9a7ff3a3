package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What an instance knows of a scheduled method.
 *
 * @param role the role whose leader runs it, {@code null} if any instance does
 * @param next when the method is due next, {@code null} if that is unknown
 * @param paused {@code null} if it is not
 * @param runs the last ones, the latest first
 */
public record JobStatus(String name, @Nullable String role, @Nullable Run last, @Nullable Instant next,
		@Nullable Duration sinceSuccess, @Nullable JobPause paused, List<PastRun> runs) {
}
