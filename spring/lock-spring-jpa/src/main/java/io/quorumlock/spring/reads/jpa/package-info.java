/**
 * Refreshes the entities of a JPA persistence context once a lock is held. Begin with
 * {@link io.quorumlock.spring.reads.jpa.PersistenceContexts}. Internal: may change in any
 * version.
 */
@NullMarked
package io.quorumlock.spring.reads.jpa;

import org.jspecify.annotations.NullMarked;
