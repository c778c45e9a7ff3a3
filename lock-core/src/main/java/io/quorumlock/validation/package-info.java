/**
 * This package is internal and may change in any version.
 * <p>
 * Checks that settings are in range. Begin with {@link Require}.
 */
@NullMarked
package io.quorumlock.validation;

import org.jspecify.annotations.NullMarked;
