/**
 * Publishes application events and audit events for locks, roles and the store, and keeps
 * audit events in tamper-evident repositories. Begin with {@link LockEventPublisher}.
 * Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.event;

import org.jspecify.annotations.NullMarked;
