/**
 * This package is internal and may change in any version.
 * <p>
 * Auto-configuration for MongoDB as the store. Begin with
 * {@code MongoLockAutoConfiguration}.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.mongodb;

import org.jspecify.annotations.NullMarked;
