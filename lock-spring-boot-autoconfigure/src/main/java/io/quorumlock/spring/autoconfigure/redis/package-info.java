/**
 * This package is internal and may change in any version, except for
 * {@link LockConnectionDetails} and {@link LockCredentialsProvider}.
 * <p>
 * Redis servers as nodes: how to connect to them, and the auto-configuration that does.
 * Begin with {@code RedisLockAutoConfiguration}.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.redis;

import org.jspecify.annotations.NullMarked;
