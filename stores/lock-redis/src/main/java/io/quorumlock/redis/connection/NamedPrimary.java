package io.quorumlock.redis.connection;

/**
 * The primary that a Sentinel has named, in an announcement or in an answer.
 *
 * @param address the host and the port, separated by a colon
 * @param isSwitch whether it was named in {@code +switch-master}, which is all that
 * version 0.5 follows
 * @param isAfterChange whether this Sentinel was seen to change the primary. Otherwise,
 * it may not have learned of the latest failover
 */
record NamedPrimary(String address, boolean isSwitch, boolean isAfterChange) {
}
