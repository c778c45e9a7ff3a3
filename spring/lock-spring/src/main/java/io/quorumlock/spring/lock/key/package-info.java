/**
 * This package is internal and may change in any version.
 * <p>
 * Parses, checks and evaluates the key expression of a lock. Begin with
 * {@link KeyExpression}.
 */
@NullMarked
package io.quorumlock.spring.lock.key;

import org.jspecify.annotations.NullMarked;
