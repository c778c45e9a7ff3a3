/**
 * The API for scheduled jobs. Begin with {@link Jobs}, which spreads items over the
 * instances, and pauses, resumes and runs jobs. {@link ScheduledRun} tells a method for
 * which scheduled time it runs. Internal: {@link RunScope}, which may change in any
 * version.
 */
@NullMarked
package io.quorumlock.job;

import org.jspecify.annotations.NullMarked;
