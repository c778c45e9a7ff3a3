/**
 * This package is internal and may change in any version.
 * <p>
 * Connects locks to Spring transactions: keeps a lock until its transaction ends, and
 * keeps a transaction from committing after its lock was lost. Begin with
 * {@code LeaseTransactionListener}.
 */
@NullMarked
package io.quorumlock.spring.transaction;

import org.jspecify.annotations.NullMarked;
