package io.quorumlock.quorum.acquire;

import java.time.Duration;

import io.quorumlock.status.HolderOrWaiter;
import org.jspecify.annotations.Nullable;

/**
 * The holder of a lock, as the nodes report it.
 *
 * @param holder the holder that a quorum of nodes names, or {@code null} if the nodes do
 * not agree on a holder
 * @param remaining the time until a quorum could grant the lock, if the holder does not
 * renew it and silent nodes stay silent. It is zero if the lock could be granted now or
 * the time is not known
 * @param answered how many nodes have answered
 * @param quorum whether a quorum of nodes has answered
 * @param successor the id of the instance to which the holder hands the lock, if any
 */
public record OwnerReport(@Nullable HolderOrWaiter holder, Duration remaining, int answered, boolean quorum,
		@Nullable String successor) {

}
