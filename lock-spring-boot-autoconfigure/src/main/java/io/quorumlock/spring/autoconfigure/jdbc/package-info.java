/**
 * Auto-configuration for a node that is the database of the application. Begin with
 * {@code JdbcLockAutoConfiguration}. Internal, except for {@link LockDataSource}: may
 * change in any version.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.jdbc;

import org.jspecify.annotations.NullMarked;
