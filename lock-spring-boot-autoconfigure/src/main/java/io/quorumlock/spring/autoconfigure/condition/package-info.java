/**
 * This package is internal and may change in any version.
 * <p>
 * A condition on a property that accepts the same values as the binder. Begin with
 * {@link ConditionalOnSetting}.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.condition;

import org.jspecify.annotations.NullMarked;
