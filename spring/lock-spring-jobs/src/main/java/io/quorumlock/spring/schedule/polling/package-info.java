/**
 * Keeps what this instance knows about each job, and polls the store for runs that were
 * missed. Begin with {@code JobRegistry}, which gives each job a {@code JobState} and a
 * {@code JobPoller}. {@code PollState} is the poller's state machine, and
 * {@code JobOrigin} says where a job's schedule comes from. Internal: may change in any
 * version.
 */
@NullMarked
package io.quorumlock.spring.schedule.polling;

import org.jspecify.annotations.NullMarked;
