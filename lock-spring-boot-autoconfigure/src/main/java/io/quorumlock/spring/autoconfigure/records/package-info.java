/**
 * What the auto-configurations for MongoDB and etcd share. Begin with
 * {@code RecordStoreConnector}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.records;

import org.jspecify.annotations.NullMarked;
