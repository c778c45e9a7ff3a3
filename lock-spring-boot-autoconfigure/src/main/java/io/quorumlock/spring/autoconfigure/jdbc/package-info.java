/**
 * This package is internal and may change in any version, except for
 * {@link LockDataSource}.
 * <p>
 * Auto-configuration for a node that is the database of the application. Begin with
 * {@code JdbcLockAutoConfiguration}.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.jdbc;

import org.jspecify.annotations.NullMarked;
