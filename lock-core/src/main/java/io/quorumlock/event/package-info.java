/**
 * Events about the locks of this instance and about the store, for use in metrics, logs
 * and audit trails. Begin with {@code LockEvent}. All of them implement
 * {@link LockEvent}, except for the deprecated events. In a Spring application, receive
 * them with an {@code EventListener} method. In this package, a <em>node</em> is one
 * server of the store (the database or a Redis server), never an instance of the
 * application.
 * <p>
 * A Spring application publishes all events, including the routine ones, in their order
 * on the thread {@code lock-events}. An event that closely follows another one may wait
 * there for 10 ms. If you need an event immediately, define a bean that implements
 * {@link LockListener}. The library calls that bean on the thread on which the event
 * occurs.
 * <p>
 * While the application starts, a listener that does not exist yet gets the events later,
 * in their order, on the thread {@code lock-startup-events}. A bean that waits for an
 * event while it is being created has to depend on the listener of that event.
 * <p>
 * With Spring Boot Actuator, the library also publishes audit events of these types:
 * <ul>
 * <li>{@code LOCK_ACQUIRED}, {@code LOCK_RELEASED}: This instance acquires a lock from
 * the store, or releases it.</li>
 * <li>{@code LOCK_HANDED_ON}: A lock passes from one caller to the next within this
 * instance.</li>
 * <li>{@code LOCK_LOST}: This instance loses a lock that it was holding.</li>
 * <li>{@code LOCK_FORCED}: An operator takes a lock away from this instance.</li>
 * <li>{@code LOCK_FORCE_REQUESTED}: A request to take a lock away is forwarded from one
 * instance to another. Both instances publish this event.</li>
 * <li>{@code JOB_PAUSED}, {@code JOB_RESUMED}, {@code JOB_RUN_REQUESTED}: Somebody
 * pauses, resumes or starts a job.</li>
 * <li>{@code LEADERSHIP_GRANTED}, {@code LEADERSHIP_REVOKED}: This instance becomes the
 * leader of a role, or stops leading it.</li>
 * <li>{@code NODE_RENEWED_LATE}: A lease is renewed with less than a third of its lease
 * time left.</li>
 * <li>{@code NODE_QUARANTINED}, {@code NODE_QUARANTINE_ENDED}: The quarantine of a node
 * that may have forgotten locks begins or ends.</li>
 * <li>{@code QUORUM_LOST}, {@code QUORUM_RESTORED}: Too few nodes are able to grant a
 * lock, or enough nodes are able to do so again.</li>
 * <li>{@code LOCK_EVENTS_MISSED}: Events were dropped, because there were too many or the
 * repository failed.</li>
 * </ul>
 * <p>
 * An audit log in a file or a Redis stream can return two further types when it is read.
 * {@code AUDIT_CHAIN_BROKEN} marks a place where an entry was changed, removed or
 * inserted. {@code AUDIT_FORMAT_NEWER} stands for an entry that a later version of the
 * library has written.
 * <p>
 * In such a log, each entry contains the SHA-256 hash of the entry before it. If somebody
 * changes, removes or inserts an entry, this chain breaks, and the request
 * {@code /actuator/auditevents?type=AUDIT_CHAIN_BROKEN} shows where. With Micrometer, the
 * meter {@code lock.audit.broken} has the result of the same check. Each instance checks
 * at startup, and then once an hour for as long as its metrics are collected.
 * <p>
 * The chain cannot show that entries are missing at the beginning or the end of the log,
 * or that somebody has rewritten the whole log. If you need to detect that, keep a copy
 * of the latest hash in another place.
 * <p>
 * All instances can share one Redis stream. While its server does not answer, each event
 * waits for {@code spring.data.redis.timeout}, which is 60 seconds by default.
 */
@NullMarked
package io.quorumlock.event;

import org.jspecify.annotations.NullMarked;
