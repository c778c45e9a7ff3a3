/**
 * This package is internal and may change in any version.
 * <p>
 * Runs scheduled methods once for all instances.
 * <p>
 * The packages below decide <em>whether</em> a run happens, and Spring's scheduler
 * decides where and how. A run takes this way:
 * <ol>
 * <li>The scheduler calls the method on every instance. The lock's interceptor asks the
 * {@code JobCoordinator} for a {@code ScheduledCall}.</li>
 * <li>The call takes the lock and reads the {@code JobStateRepository}. {@code JobTiming}
 * decides whether the job is due.</li>
 * <li>The method runs under a {@code ScheduledLease}, which saves the run before it
 * releases the lock.</li>
 * <li>Meanwhile, a {@code JobPoller} on each instance polls the store. If the job is due
 * and nobody runs it, the poller submits an extra call to the scheduler.</li>
 * </ol>
 * <p>
 * Begin with {@code ScheduledCall}. The packages are layers, in the order {@code item},
 * {@code run}, {@code polling}, {@code repository}, {@code timing}, {@code stored} and
 * {@code scheduler}. Each uses only those that follow it.
 * <p>
 * No class calls the store while it holds a monitor, because the store of a test may
 * answer on the calling thread.
 *
 * <h2>Terms</h2>
 * <ul>
 * <li>A <em>tick</em> is a call that Spring's own schedule has triggered.</li>
 * <li>A <em>dynamic job</em> is a job of {@code Jobs.schedule}.</li>
 * <li>An <em>extra call</em> is a call that the library submits to the scheduler.</li>
 * <li>A <em>saved value</em> is a string that the store keeps with a lock, as a
 * checkpoint.</li>
 * <li>A <em>control lock</em> is a job's second lock, which is held for a moment to
 * change its pause, its schedule or its rounds.</li>
 * <li>A run is <em>cut short</em> if its instance dies, shuts down or loses the
 * lease.</li>
 * </ul>
 */
@NullMarked
package io.quorumlock.spring.schedule;

import org.jspecify.annotations.NullMarked;
