/**
 * Auto-configuration for MongoDB as the store. Begin with
 * {@code MongoLockAutoConfiguration}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.mongodb;

import org.jspecify.annotations.NullMarked;
