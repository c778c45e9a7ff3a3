/**
 * Auto-configuration for fenced MongoDB transactions, whichever store keeps the locks.
 * Applications may exclude it by its name.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.transaction;

import org.jspecify.annotations.NullMarked;
