/**
 * The settings that MongoDB and etcd have in common. Begin with
 * {@link RecordNodeSettings}.
 */
@NullMarked
package io.quorumlock.records;

import org.jspecify.annotations.NullMarked;
