package io.quorumlock.quorum.engine;

import io.quorumlock.quorum.command.Delivery;

/**
 * What has become of a request to release a lock that another instance holds.
 *
 * @param holder the public id of that instance
 */
public record ForcedReleaseReport(String holder, Delivery delivery) {
}
