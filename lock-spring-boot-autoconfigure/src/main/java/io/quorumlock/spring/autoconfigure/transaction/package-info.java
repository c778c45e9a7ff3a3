/**
 * Auto-configuration for fenced MongoDB transactions, whichever store keeps the locks.
 * Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.transaction;

import org.jspecify.annotations.NullMarked;
