/**
 * Uses one Redis server, or several independent servers, as the store for locks. Begin
 * with {@code RedisLocks}. {@link RedisLocks} creates a lock manager without Spring; in a
 * Spring Boot application, the auto-configuration does that. In this package, a
 * <em>node</em> is one of these servers.
 */
@NullMarked
package io.quorumlock.redis;

import org.jspecify.annotations.NullMarked;
