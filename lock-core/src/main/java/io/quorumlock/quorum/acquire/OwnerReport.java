package io.quorumlock.quorum.acquire;

import java.time.Duration;

import io.quorumlock.Claim;
import org.jspecify.annotations.Nullable;

/**
 * The owner of a lock, as the nodes report it.
 *
 * @param holder the holder that a quorum of nodes names, {@code null} if they do not
 * agree on one
 * @param remaining how long until a quorum of nodes could grant the lock if the holder
 * does not renew and silent nodes stay silent; zero if it could now or if that is not
 * known
 * @param answered how many nodes had answered
 * @param quorum whether a quorum of nodes had
 */
public record OwnerReport(@Nullable Claim holder, Duration remaining, int answered, boolean quorum) {

}
