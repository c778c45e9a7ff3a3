/**
 * Keeps records in an etcd cluster, through the JSON gateway that is part of etcd. Begin
 * with {@link EtcdRecords}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.etcd.client;

import org.jspecify.annotations.NullMarked;
