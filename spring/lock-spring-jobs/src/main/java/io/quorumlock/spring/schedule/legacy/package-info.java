/**
 * The formats that let jobs share their saved values with earlier versions. Begin with
 * {@link LabelInTimestamp}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.schedule.legacy;

import org.jspecify.annotations.NullMarked;
