/**
 * A condition on a property that accepts the same values as the binder. Begin with
 * {@link ConditionalOnSetting}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.condition;

import org.jspecify.annotations.NullMarked;
