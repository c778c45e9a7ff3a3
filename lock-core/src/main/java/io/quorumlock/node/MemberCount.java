package io.quorumlock.node;

import java.util.Collection;

/**
 * The number of members of the roll call, which results from counting its entries.
 *
 * @param firstExpiry when the first entry expires unless it is renewed, in milliseconds
 * of the node's clock
 * @param presentSince when the oldest entry was created, in microseconds of the node's
 * clock, or zero if any entry has had a membership view
 */
public record MemberCount(int entries, long firstExpiry, long presentSince) {

	/** Counts entries, none of which has expired. */
	public static MemberCount of(Collection<MembershipEntry> entries) {
		long firstExpiry = Long.MAX_VALUE;
		long presentSince = Long.MAX_VALUE;
		for (MembershipEntry entry : entries) {
			firstExpiry = Math.min(firstExpiry, entry.expiresAt());
			presentSince = Math.min(presentSince, (entry.view() != 0) ? 0 : entry.enteredAt());
		}
		return new MemberCount(entries.size(), firstExpiry, presentSince);
	}

}
