package io.quorumlock.spring.actuate.console;

import org.jspecify.annotations.Nullable;

/**
 * The URLs that the console page uses, relative to the page itself.
 *
 * @param files the folder with the page's style sheet, script and icon
 * @param release the endpoint that releases locks by force, or {@code null} if that is
 * not allowed
 * @param stepDown the endpoint that changes leaders, or {@code null} if that is not
 * allowed
 * @param jobs the endpoint that runs and pauses jobs, or {@code null} if that is not
 * allowed
 */
public record ConsoleLinks(String files, @Nullable String release, @Nullable String stepDown, @Nullable String jobs) {
}
