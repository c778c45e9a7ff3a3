/**
 * This package is internal and may change in any version.
 * <p>
 * Keeps records in MongoDB, and fences its transactions. Begin with {@link MongoRecords}.
 */
@NullMarked
package io.quorumlock.mongodb.store;

import org.jspecify.annotations.NullMarked;
