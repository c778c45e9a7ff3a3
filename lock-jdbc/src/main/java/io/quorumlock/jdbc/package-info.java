/**
 * A voting node that is a database of the application. Internal: {@link JdbcLeaseNode},
 * which may change in any version.
 */
@NullMarked
package io.quorumlock.jdbc;

import org.jspecify.annotations.NullMarked;
