/**
 * Scheduled methods that run once for all instances. Internal: may change in any version.
 * <p>
 * This package decides <em>whether</em> a run happens, and Spring's scheduler decides
 * where and how. The way of a run is:
 * <ol>
 * <li>The scheduler calls the method on every instance. The lock's interceptor asks
 * {@code ScheduledRuns} for a {@code ScheduledCall}.</li>
 * <li>The call takes the lock and reads the {@code JobLedger}. {@code JobTiming} decides
 * whether the job is due.</li>
 * <li>The method runs under a {@code ScheduledLease}, which saves the run before it
 * releases the lock.</li>
 * <li>Meanwhile, a {@code JobWatch} on each instance looks at the store. If the job is
 * due and nobody runs it, the watch hands one more call to the scheduler.</li>
 * </ol>
 * A method that calls {@code forEach} has no lock. Its {@code RoundCall} opens or joins a
 * round, and passes the items to an {@code ItemQueue}. An {@code ItemRunner} runs each
 * item under the item's own lock, and {@code RoundReports} writes the history.
 * <p>
 * No class calls the store while it holds a monitor, because the store of a test may
 * answer on the calling thread.
 */
@NullMarked
package io.quorumlock.spring.schedule;

import org.jspecify.annotations.NullMarked;
