package io.quorumlock.jdbc.store;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * The end of the column {@code reply_channel} in the sessions of an instance that polls
 * the mailbox. It has a format number, the digest of the namespace and the kinds of
 * commands that the instance accepts. Such an instance gets no messages, so the column is
 * of no other use, and earlier versions merely pass it on.
 */
public final class PollingMark {

	private static final String WORD = " polls:";

	private PollingMark() {
	}

	public static String of(String namespace, Set<String> kinds) {
		return prefix(namespace) + kinds.stream().sorted().collect(Collectors.joining(","));
	}

	/** Adds a mark to a channel, in place of the mark that it has. */
	static String addTo(String channel, String mark) {
		int former = channel.indexOf(WORD);
		return ((former >= 0) ? channel.substring(0, former) : channel) + mark;
	}

	/** Returns the kinds, or {@code null} if the channel has no mark of the namespace. */
	static @Nullable Set<String> kinds(String channel, String namespace) {
		String prefix = prefix(namespace);
		int start = channel.indexOf(prefix);
		return (start >= 0) ? Set.copyOf(List.of(channel.substring(start + prefix.length()).split(","))) : null;
	}

	private static String prefix(String namespace) {
		return WORD + "1:" + MailRow.digest(namespace) + ":";
	}

}
