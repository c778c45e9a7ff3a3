/**
 * This package is internal and may change in any version.
 * <p>
 * Binds the scheduled run of a job to a thread. Begin with {@link RunScope}. The API for
 * jobs uses this class, so the two packages form one layer.
 */
@NullMarked
package io.quorumlock.job.internal;

import org.jspecify.annotations.NullMarked;
