/**
 * Gets connections for locks from the pools and wrappers that an application has, without
 * depending on any of them. Begin with {@code LockConnections}. Internal: may change in
 * any version.
 */
@NullMarked
package io.quorumlock.spring.datasource;

import org.jspecify.annotations.NullMarked;
