/**
 * Keeps what this instance knows about each job, and polls the store for runs that were
 * missed. Begin with {@code JobRegistry}, which gives each job a {@code JobState} and a
 * {@code JobPoller}. What differs between the kinds of job is in {@code JobType} and
 * {@code JobOrigin}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.schedule.polling;

import org.jspecify.annotations.NullMarked;
