/**
 * This package is internal and may change in any version.
 * <p>
 * Publishes application events and audit events for locks, roles and the store, and keeps
 * audit events in tamper-evident repositories. Begin with {@link LockEventPublisher}.
 */
@NullMarked
package io.quorumlock.spring.event;

import org.jspecify.annotations.NullMarked;
