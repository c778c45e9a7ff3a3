package io.quorumlock.node;

/**
 * The number of members of the roll call, which results from counting its entries.
 *
 * @param firstExpiry when the first entry expires unless it is renewed, in milliseconds
 * of the node's clock
 * @param presentSince when the oldest entry was created, in microseconds of the node's
 * clock, or zero if any entry has had a membership view
 */
public record MemberCount(int entries, long firstExpiry, long presentSince) {

}
