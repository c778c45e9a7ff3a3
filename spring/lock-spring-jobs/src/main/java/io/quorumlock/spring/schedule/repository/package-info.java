/**
 * This package is internal and may change in any version.
 * <p>
 * Reads and saves the values of a job. Only this package knows their keys, including
 * those for version 0.3. Begin with {@code JobStateRepository}.
 *
 * <h2>What is stored</h2>
 * <p>
 * Only the holder of a lock writes the values that are saved with it, but any instance
 * can read them without the lock. A job has the following values. The first four are kept
 * for 732 days.
 * <ul>
 * <li>The <em>last run</em> ({@code SavedRun}) is kept with the job's lock or role, and
 * written at the end of a run, unless that run was cut short or is a repeat. For a job
 * with items, it is kept with the control lock, and written when a round is opened,
 * unless that round is a repeat.</li>
 * <li>The <em>history</em> of 20 runs ({@code RunHistory}, {@code HistoryEntry}) is kept
 * with the same lock as the last run, and written at the start and the end of a run. For
 * a job with items, it is written when a round is opened and when a report changes
 * it.</li>
 * <li>The <em>schedule in force</em> ({@code ScheduleInForce}) is kept with the control
 * lock. {@code ScheduleRecorder} writes it when an instance starts with another schedule,
 * or the store has lost it.</li>
 * <li>The <em>progress of a round</em> ({@code RoundProgress}) is kept with the control
 * lock. The {@code RoundReportWriter} of each instance that works on items writes it
 * about every 3 seconds.</li>
 * <li>A <em>pause</em> ({@code PauseCommand}) is kept with the control lock, for
 * {@code Checkpoint.MAX_RETENTION}. {@code JobPauses} writes it when the job is paused or
 * resumed, or the store has lost it.</li>
 * <li>The <em>last run of an item</em> ({@code ItemRecord}) is kept with the item's lock,
 * until 7 days after the next scheduled time. It is written after each step, and at a
 * failure.</li>
 * </ul>
 * <p>
 * A dynamic job has the same values, but all of them are kept for 90 days
 * ({@code JobRetention}). An instance that finds the schedule ten days old saves them
 * again.
 * <p>
 * {@code JobKeys} defines the keys of a job's runs and control locks, and
 * {@code StoredRuns} decides which of the runs under them count. {@code PauseValues} and
 * {@code ScheduleRecorder} name their own values. Other packages query the job's
 * {@code JobStateRepository}, or get a {@code RunRepository} from it while they hold the
 * lock.
 */
@NullMarked
package io.quorumlock.spring.schedule.repository;

import org.jspecify.annotations.NullMarked;
