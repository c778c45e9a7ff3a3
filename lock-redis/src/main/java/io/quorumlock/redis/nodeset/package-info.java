/**
 * The node sets of instances, as Redis servers keep them. Internal, except for
 * {@link NodeSetConflict}: may change in any version.
 */
@NullMarked
package io.quorumlock.redis.nodeset;

import org.jspecify.annotations.NullMarked;
