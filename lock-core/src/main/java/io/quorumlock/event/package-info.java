/**
 * Events about the locks of this instance and about the store, for use in metrics, logs
 * and audit trails. Begin with {@code LockEvent}. All of them implement
 * {@link LockEvent}, except for the deprecated events. In a Spring application, receive
 * them with an {@code EventListener} method. In this package, a <em>node</em> is one
 * server of the store (the database or a Redis server), never an instance of the
 * application.
 */
@NullMarked
package io.quorumlock.event;

import org.jspecify.annotations.NullMarked;
