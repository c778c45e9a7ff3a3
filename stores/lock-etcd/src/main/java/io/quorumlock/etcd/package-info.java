/**
 * Keeps locks in an etcd cluster. Begin with {@link EtcdLocks}.
 */
@NullMarked
package io.quorumlock.etcd;

import org.jspecify.annotations.NullMarked;
