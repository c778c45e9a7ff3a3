/**
 * Leader election, which lets one instance of the application at a time do a certain kind
 * of work. Begin with {@link LeaderElection} and {@link Leadership}, or listen for
 * {@link LeadershipEvent}.
 * <p>
 * The documentation of this package uses these words:
 * <ul>
 * <li>A <em>role</em> is a named duty that at most one instance has at a time. That
 * instance is the <em>leader</em>, and the others are <em>followers</em>. Technically,
 * the leader holds a lease on a lock that is reserved for the role.</li>
 * <li>An instance that tries to become the leader <em>campaigns</em> for the role, and is
 * a <em>candidate</em>.</li>
 * <li>A <em>term</em> is one uninterrupted period of leadership. Its number is the
 * fencing token of the leader's lease, so each term has a higher number than the term
 * before.</li>
 * <li>A leader that steps down first <em>drains</em>: it starts no new work, and waits
 * for the work in progress to finish.</li>
 * </ul>
 * <p>
 * Internal: {@link LeadershipListener}, {@link OnGrantedFailure} and
 * {@link RoleSettings}, which may change in any version.
 */
@NullMarked
package io.quorumlock.election;

import org.jspecify.annotations.NullMarked;
