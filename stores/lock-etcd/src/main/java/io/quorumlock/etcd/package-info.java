/**
 * Keeps locks in an etcd cluster, through the JSON gateway that is part of etcd. Begin
 * with {@code EtcdLocks}. {@link EtcdRecords} is internal and may change in any version.
 */
@NullMarked
package io.quorumlock.etcd;

import org.jspecify.annotations.NullMarked;
