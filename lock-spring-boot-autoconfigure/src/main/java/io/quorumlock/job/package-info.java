/**
 * What scheduled methods may ask about their runs, and how they are steered. Internal:
 * {@link RunScope}, which may change in any version.
 */
@NullMarked
package io.quorumlock.job;

import org.jspecify.annotations.NullMarked;
