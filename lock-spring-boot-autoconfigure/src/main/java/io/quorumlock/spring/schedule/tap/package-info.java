/**
 * The link to Spring's scheduler. A
 * {@link io.quorumlock.spring.schedule.tap.SchedulerTap} sees each task that Spring
 * schedules, and keeps it as a {@link io.quorumlock.spring.schedule.tap.TaskSlot}.
 * Whenever the scheduler runs the task, a
 * {@link io.quorumlock.spring.schedule.tap.TaskCall} marks the thread. This package knows
 * nothing about locks. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.schedule.tap;

import org.jspecify.annotations.NullMarked;
