/**
 * Reads the schedules of a job, and computes when it is due. Nothing here reads a clock
 * or the store. Begin with {@code JobTiming}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.schedule.timing;

import org.jspecify.annotations.NullMarked;
