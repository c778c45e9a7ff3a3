/**
 * Says for what in the application a role or a job is waiting. Begin with
 * {@link LongWaitReporter}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.waits;

import org.jspecify.annotations.NullMarked;
