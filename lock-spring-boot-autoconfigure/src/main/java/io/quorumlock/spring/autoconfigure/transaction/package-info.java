/**
 * Auto-configuration for fenced MongoDB transactions, whichever store keeps the locks.
 * Begin with {@code MongoFenceAutoConfiguration}. Applications may exclude it by its
 * name.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.transaction;

import org.jspecify.annotations.NullMarked;
