/**
 * Keeps locks in MongoDB. Begin with {@link MongoLocks}.
 */
@NullMarked
package io.quorumlock.mongodb;

import org.jspecify.annotations.NullMarked;
