/**
 * This package is internal and may change in any version.
 * <p>
 * Publishes application events and audit events for locks, roles and the store, and keeps
 * audit events in tamper-evident repositories. Begin with {@link LockEventPublisher}.
 * {@link StartupEventPublisher} takes care of the events that occur during the start.
 */
@NullMarked
package io.quorumlock.spring.event;

import org.jspecify.annotations.NullMarked;
