package io.quorumlock.quorum.session;

/**
 * A release that has to be repeated until the node confirms it, or until the session of
 * the grant has ended.
 *
 * @param lease the number of the lease
 */
record OwedRelease(long lease, String name) {

}
