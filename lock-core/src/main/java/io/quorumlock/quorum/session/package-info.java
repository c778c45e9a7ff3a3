/**
 * This package is internal and may change in any version.
 * <p>
 * Keeps the sessions of this instance alive. Begin with {@code Watchdog}. A session is
 * the instance's registration on one node, and every grant lasts as long as its session.
 * The instance therefore renews one session for each node and lease time, instead of each
 * lease.
 */
@NullMarked
package io.quorumlock.quorum.session;

import org.jspecify.annotations.NullMarked;
