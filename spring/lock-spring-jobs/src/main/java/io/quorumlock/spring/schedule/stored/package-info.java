/**
 * This package is internal and may change in any version.
 * <p>
 * The records that describe a job, and the saved values in which the store keeps them.
 * Nothing here does I/O. Released versions read these values, so their formats must not
 * change. Begin with {@code JobView}, which combines the {@code SavedRun} and the
 * {@code RunHistory}.
 */
@NullMarked
package io.quorumlock.spring.schedule.stored;

import org.jspecify.annotations.NullMarked;
