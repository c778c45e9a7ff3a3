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
 *
 * <h2>How roles are spread</h2>
 * <p>
 * If an instance leads at least two roles more than another instance of the same
 * priority, it hands over one role at a time. Of its own roles, it counts only those for
 * which all candidates of that role campaign. It hands a role over when the leader and
 * the candidates have not changed for {@code lock.leader.min-tenure}. A leader hands over
 * only to a candidate that it has heard from during its term, and that is able to lead at
 * that moment. Roles are not spread on a store that passes no messages, such as MySQL.
 * <p>
 * A role stays where it is while one of its work leases is open, for example during the
 * run of a job. Listeners, containers and methods with {@code runOnGrant} do not keep a
 * role in place, because they run until the hand-over tells them to stop. A RabbitMQ
 * listener delays a hand-over while it finishes its prefetched messages. A job of the
 * same role that begins in that time has only the rest of the drain timeout.
 * <p>
 * When a role becomes free, each candidate waits briefly before it asks for the role. It
 * waits for {@code lock.leader.stand-back} once for each role that it already leads, and
 * once more if another candidate has started later. Instances with few roles therefore go
 * first, and a rolling update moves the roles to the updated instances.
 * <p>
 * An instance that has given up a role does not campaign for it for
 * {@code lock.leader.cooldown}. If its work hangs, the cooldown begins when the lease
 * expires. On a store that passes no messages, the instance then waits for one and a half
 * retry intervals more, unless another instance has led meanwhile. If you configure a
 * role under {@code lock.leader.roles} for which the instance does not campaign, the
 * library logs a warning at startup.
 *
 * <h2>Readiness in a Spring Boot application</h2>
 * <p>
 * An instance that refuses traffic gives up its roles after
 * {@code lock.leader.step-down-when-unready}, unless you have replaced the
 * {@code LockManager} bean with your own implementation. An application context that is
 * paused or stopped also gives up its roles, until it is started again. In both cases,
 * the library pauses only the campaigns that exist at that moment. A campaign that you
 * start afterwards is not paused.
 *
 * <h2>Shutdown of a Spring Boot application</h2>
 * <p>
 * The application hands over its roles in the following steps. Spring gives each step at
 * most {@code spring.lifecycle.timeout-per-shutdown-phase}.
 * <ol>
 * <li>RabbitMQ listeners finish their prefetched messages, while the instance still leads
 * all of its roles.</li>
 * <li>The library publishes {@link LeadershipRevoking} for all roles that this instance
 * leads. No further work of the leader begins, and the schedulers start no more jobs. The
 * instance keeps its leases.</li>
 * <li>The web server finishes its requests.</li>
 * <li>The instance waits up to {@code lock.leader.drain-timeout} for work leases and
 * listeners. It does not interrupt scheduled jobs during that time. Then it releases the
 * roles.</li>
 * <li>The executors stop, and then the library closes its connections to the store.</li>
 * </ol>
 * <p>
 * If work outlasts the drain timeout, its role stays taken until that work ends, unless
 * {@code lock.leader.release-on-drain-timeout} is {@code true}. If the process ends
 * first, the role becomes free when its lease expires.
 */
@NullMarked
package io.quorumlock.election;

import org.jspecify.annotations.NullMarked;
