/**
 * A transactional JPA method under each kind of lock. Begin with {@link Transactions}.
 */
@NullMarked
package io.quorumlock.benchmark.transaction;

import org.jspecify.annotations.NullMarked;
