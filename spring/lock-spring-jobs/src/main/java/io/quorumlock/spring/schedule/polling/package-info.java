/**
 * This package is internal and may change in any version.
 * <p>
 * Keeps what this instance knows about each job, and polls the store for runs that were
 * missed. Begin with {@code JobRegistry}, which gives each job a {@code JobState} and a
 * {@code JobPoller}. {@code PollState} is the poller's state machine, and
 * {@code JobOrigin} says where a job's schedule comes from.
 *
 * <h2>The state machine</h2>
 * <p>
 * Other classes only report what has happened, by passing a {@code PollEvent} to
 * {@code JobPoller.on}. {@code PollState.on} returns the next state and one effect, such
 * as a poll or an extra call, and the poller carries out that effect. The Javadoc of
 * {@code PollState} has the states and the table of transitions, in which a call
 * <em>answers</em> the poller when it reaches the lock and sends an event.
 *
 * <h2>A poll</h2>
 * <ol>
 * <li>{@code PollTimer} starts a poll when the {@code PollSchedule} says so.
 * {@code PollBatcher} begins the polls of one instant in one turn of the engine thread,
 * so that they form one batch.</li>
 * <li>{@code JobStateReader} reads the pause, the runs, the holder and the progress
 * without any lock, and updates the {@code JobState}. This step runs on whichever thread
 * completes the answer of the store.</li>
 * <li>{@code MissedRunDetector} decides whether a call is needed. That is the case if the
 * job is due, not paused, and not running under a lease that outlasts the next poll. The
 * detector then checks that the lock is free. If the lock is taken, it waits for the lock
 * for up to 2 seconds, releases it at once, and reads the state again. That is how it
 * notices that the instance which ran the job has died. For a job of a role, it checks
 * instead that this instance is the leader.</li>
 * <li>On {@code lock-timer}, the poll ends with an event, such as {@code FOUND_DUE}.</li>
 * </ol>
 * <p>
 * A poller polls at the time that {@code JobTiming.callAt} names, which leaves room for
 * Spring's own call. The instance that ran the job last gets a head start of half a
 * second. A poller also polls at these intervals:
 * <ul>
 * <li>every 15 seconds while the job is idle</li>
 * <li>every 3 seconds if the job calls {@code forEach}, runs elsewhere, or is due but
 * cannot be called on this instance</li>
 * <li>every second while the job is paused or waiting, or has open items on this
 * instance</li>
 * </ul>
 * <p>
 * {@code PacedPollBatcher} limits the polls of dynamic jobs, of which there may be
 * thousands.
 */
@NullMarked
package io.quorumlock.spring.schedule.polling;

import org.jspecify.annotations.NullMarked;
