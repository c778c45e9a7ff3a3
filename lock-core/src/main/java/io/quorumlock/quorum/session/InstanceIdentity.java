package io.quorumlock.quorum.session;

import io.quorumlock.quorum.rollcall.RollCall;

/**
 * The identity by which the nodes know this instance.
 *
 * @param id the public id, which other instances see when a lock is taken
 * @param replyChannel the channel for messages about the leases of this instance. Anyone
 * who knows its name can send messages, so the name must be unguessable
 * @param rollCall its part in the roll call, which may shorten its sessions
 */
public record InstanceIdentity(String id, String replyChannel, RollCall rollCall) {

}
