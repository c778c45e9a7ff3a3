/**
 * Auto-configuration for distributed locks and leader election. Begin with
 * {@code LockAutoConfiguration}. Internal, except for {@link LockAutoConfiguration},
 * {@link LockConnectionDetails} and {@link LockCredentialsProvider}: may change in any
 * version.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure;

import org.jspecify.annotations.NullMarked;
