/**
 * Keeps records in MongoDB, and fences its transactions. Begin with {@link MongoRecords}.
 * Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.mongodb.store;

import org.jspecify.annotations.NullMarked;
