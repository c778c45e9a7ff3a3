/**
 * The connections to one Redis server, from the login until they are lost and replaced.
 * Start with the design note of {@link LettuceLeaseNode}. Internal: may change in any
 * version.
 */
@NullMarked
package io.quorumlock.redis.connection;

import org.jspecify.annotations.NullMarked;
