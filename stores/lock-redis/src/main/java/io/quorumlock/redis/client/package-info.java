/**
 * This package is internal and may change in any version.
 * <p>
 * Creates the Lettuce clients of all nodes, and the event loop that they share. Begin
 * with {@link RedisNodes}.
 */
@NullMarked
package io.quorumlock.redis.client;

import org.jspecify.annotations.NullMarked;
