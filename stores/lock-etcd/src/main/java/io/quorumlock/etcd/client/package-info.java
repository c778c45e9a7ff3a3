/**
 * This package is internal and may change in any version.
 * <p>
 * Keeps records in an etcd cluster, through the JSON gateway that is part of etcd. Begin
 * with {@link EtcdRecords}.
 */
@NullMarked
package io.quorumlock.etcd.client;

import org.jspecify.annotations.NullMarked;
