/**
 * This package is internal and may change in any version.
 * <p>
 * What the auto-configurations for MongoDB and etcd share. Begin with
 * {@code RecordStoreConnector}.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.records;

import org.jspecify.annotations.NullMarked;
