/**
 * Auto-configuration for etcd as the store. Begin with {@code EtcdLockAutoConfiguration}.
 * Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.etcd;

import org.jspecify.annotations.NullMarked;
