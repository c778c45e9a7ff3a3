/**
 * The connections to one Redis server, from the login until they are lost and replaced.
 * Begin with {@link LettuceLeaseNode} and its design note. Internal: may change in any
 * version.
 */
@NullMarked
package io.quorumlock.redis.connection;

import org.jspecify.annotations.NullMarked;
