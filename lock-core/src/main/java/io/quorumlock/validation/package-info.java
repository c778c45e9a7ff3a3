/**
 * Checks that settings are in range. Begin with {@link Require}. Internal: may change in
 * any version.
 */
@NullMarked
package io.quorumlock.validation;

import org.jspecify.annotations.NullMarked;
