/**
 * The settings for the connection to one Redis server. Begin with
 * {@link RedisNodeSettings}.
 */
@NullMarked
package io.quorumlock.redis.server;

import org.jspecify.annotations.NullMarked;
