/**
 * Keeps locks in MongoDB. Begin with {@code MongoLocks}. Only {@link MongoLocks} is
 * public API. All other types are internal and may change in any version.
 */
@NullMarked
package io.quorumlock.mongodb;

import org.jspecify.annotations.NullMarked;
