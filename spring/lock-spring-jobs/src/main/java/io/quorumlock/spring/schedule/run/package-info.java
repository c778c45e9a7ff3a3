/**
 * This package is internal and may change in any version.
 * <p>
 * Takes a call of Spring's scheduler from the lock to the saved run. Begin with
 * {@code ScheduledCall}. The rest of the library reaches the jobs through the
 * {@code JobCoordinator}.
 */
@NullMarked
package io.quorumlock.spring.schedule.run;

import org.jspecify.annotations.NullMarked;
