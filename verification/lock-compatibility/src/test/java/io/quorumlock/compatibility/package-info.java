/**
 * Holds what is offered to programs against what the last release offered.
 */
@NullMarked
package io.quorumlock.compatibility;

import org.jspecify.annotations.NullMarked;
