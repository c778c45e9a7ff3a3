/**
 * This package is internal and may change in any version, except for
 * {@link LockAutoConfiguration}, {@link LockConnectionDetails} and
 * {@link LockCredentialsProvider}.
 * <p>
 * Auto-configuration for distributed locks and leader election. Begin with
 * {@code LockAutoConfiguration}.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure;

import org.jspecify.annotations.NullMarked;
