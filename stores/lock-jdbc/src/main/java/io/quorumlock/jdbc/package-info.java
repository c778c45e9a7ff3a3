/**
 * Keeps locks in a database. Begin with {@link JdbcLocks}.
 */
@NullMarked
package io.quorumlock.jdbc;

import org.jspecify.annotations.NullMarked;
