/**
 * Says for what in the application a role or a job is waiting. Begin with
 * {@link LongWaits}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.waits;

import org.jspecify.annotations.NullMarked;
