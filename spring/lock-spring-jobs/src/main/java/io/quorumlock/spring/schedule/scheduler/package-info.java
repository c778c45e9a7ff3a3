/**
 * This package is internal and may change in any version.
 * <p>
 * The link to Spring's scheduler. Begin with {@code TaskSchedulerDecorator}, which sees
 * each task that Spring schedules, and keeps it as a {@code TaskHandle}. Whenever the
 * scheduler runs the task, a {@code TaskCall} marks the thread. This package knows
 * nothing about locks.
 */
@NullMarked
package io.quorumlock.spring.schedule.scheduler;

import org.jspecify.annotations.NullMarked;
