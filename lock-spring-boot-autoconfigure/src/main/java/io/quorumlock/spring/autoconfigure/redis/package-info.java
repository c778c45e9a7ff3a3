/**
 * Redis servers as nodes: how to connect to them, and the auto-configuration that does.
 * Begin with {@code RedisLockAutoConfiguration}. Internal, except for
 * {@link LockConnectionDetails} and {@link LockCredentialsProvider}: may change in any
 * version.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.redis;

import org.jspecify.annotations.NullMarked;
