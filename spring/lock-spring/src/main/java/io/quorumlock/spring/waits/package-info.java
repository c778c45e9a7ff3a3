/**
 * This package is internal and may change in any version.
 * <p>
 * Says for what in the application a role or a job is waiting. Begin with
 * {@link LongWaitReporter}.
 */
@NullMarked
package io.quorumlock.spring.waits;

import org.jspecify.annotations.NullMarked;
