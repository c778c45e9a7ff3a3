/**
 * This package is internal and may change in any version.
 * <p>
 * The node that keeps its state in a database, and its connections. Begin with
 * {@link JdbcLeaseNode}.
 * <p>
 * The node runs its statements on a single connection, as the package
 * {@code io.quorumlock.node.worker} describes. On PostgreSQL,
 * {@code PostgresNotifications} has a second connection with a thread of its own, once
 * there is a subscription. Connections are numbered in ascending order, and the session
 * stores that number, so that a late acquire from an earlier connection is granted
 * nothing.
 * <p>
 * {@code ConnectionAttempt} gives up if opening a connection takes too long, and
 * {@code TableSetup} makes sure that the tables exist. {@code RestoreDetector} keeps a
 * new connection away from tables that are being restored. {@code InstanceRegistry} and
 * the store's {@code ValueTableLock} keep a locked {@code lock_instance} or
 * {@code lock_text} from holding up other operations.
 */
@NullMarked
package io.quorumlock.jdbc.node;

import org.jspecify.annotations.NullMarked;
