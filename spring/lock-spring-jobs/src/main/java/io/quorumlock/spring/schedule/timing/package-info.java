/**
 * This package is internal and may change in any version.
 * <p>
 * Reads the schedules of a job, and computes when it is due. Nothing here reads a clock
 * or the store. Begin with {@code JobTiming}.
 * <p>
 * {@code JobTiming} has the rule for each reason of a call. The next scheduled time
 * depends on the kind of {@code Schedule}:
 * <ul>
 * <li>For a cron expression, it is the first time of the schedule after the end of the
 * last run.</li>
 * <li>For a fixed rate, it is the first time after the start of the last run. If times
 * passed while that run lasted, it is the latest of them.</li>
 * <li>For a fixed delay, it is the end of the last run plus the delay.</li>
 * </ul>
 * <p>
 * A tick may come slightly before its time, by the {@code tolerance} of the schedule.
 * <p>
 * An operator's run is always due. Its scheduled time depends on the latest run:
 * <ul>
 * <li>After a run that failed, the call repeats the scheduled time of that run. The
 * repeat only enters the history, and leaves the last run as it is.</li>
 * <li>After a run that was cut short, the call also repeats the scheduled time of that
 * run. But if the job has {@code onMissed = RUN} and a later scheduled time has come, the
 * call runs for the later time, which covers the run that was cut short.</li>
 * <li>In all other cases, the scheduled time is the present time, and the run becomes the
 * last run.</li>
 * </ul>
 * <p>
 * If a newer version of the library has saved the last run in a format that this instance
 * cannot read, the instance cannot tell whether the job is due. It then logs a warning,
 * skips its ticks and catches up nothing. Only an operator's run still runs there.
 */
@NullMarked
package io.quorumlock.spring.schedule.timing;

import org.jspecify.annotations.NullMarked;
