/**
 * This package is internal and may change in any version.
 * <p>
 * The formats that let jobs share their saved values with earlier versions. Begin with
 * {@link LabelInTimestamp}.
 */
@NullMarked
package io.quorumlock.spring.schedule.legacy;

import org.jspecify.annotations.NullMarked;
