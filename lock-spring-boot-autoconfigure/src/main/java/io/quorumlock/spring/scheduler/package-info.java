/**
 * The link to Spring's scheduler. A {@link io.quorumlock.spring.scheduler.SchedulerTap}
 * sees each task that Spring schedules, and keeps it as a
 * {@link io.quorumlock.spring.scheduler.TaskSlot}. Whenever the scheduler runs the task,
 * a {@link io.quorumlock.spring.scheduler.TaskCall} marks the thread. This package knows
 * nothing about locks. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.scheduler;

import org.jspecify.annotations.NullMarked;
