package io.quorumlock.spring.console;

import org.jspecify.annotations.Nullable;

/**
 * Where the page finds its own files and the endpoints of its buttons, relative to its
 * own address.
 *
 * @param files the folder of its files
 * @param release the endpoint that takes locks away, {@code null} if that is not allowed
 * @param stepDown the endpoint that changes leaders, {@code null} if that is not allowed
 * @param jobs the same for scheduled methods
 */
public record ConsoleLinks(String files, @Nullable String release, @Nullable String stepDown, @Nullable String jobs) {
}
