package io.quorumlock.node;

import java.util.List;

import io.quorumlock.status.HolderOrWaiter;

/**
 * A name that has an owner, as a node lists it.
 *
 * @param holder the id of the owner's instance
 * @param remainingMillis how long the owner's session lasts without a renewal
 * @param queue the leases that wait for the name, in the order in which they get it
 */
public record HeldName(String name, String holder, long token, long remainingMillis, List<HolderOrWaiter> queue) {

}
