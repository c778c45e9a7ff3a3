/**
 * This package is internal and may change in any version.
 * <p>
 * Auto-configuration for etcd as the store. Begin with {@code EtcdLockAutoConfiguration}.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.etcd;

import org.jspecify.annotations.NullMarked;
