/**
 * Auto-configuration for etcd as the store. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.etcd;

import org.jspecify.annotations.NullMarked;
