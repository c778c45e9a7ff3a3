/**
 * Parses, checks and evaluates the key expression of a lock. Begin with
 * {@link KeyExpression}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.lock.key;

import org.jspecify.annotations.NullMarked;
