/**
 * Creates the Lettuce clients of all nodes, and the event loop that they share. Begin
 * with {@link RedisNodes}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.redis.client;

import org.jspecify.annotations.NullMarked;
