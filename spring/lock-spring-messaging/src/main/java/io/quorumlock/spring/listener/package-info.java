/**
 * Starts and stops message listener containers with the leadership of their role, and
 * hands messages back that arrive too late. Begin with {@code ContainerControl}.
 * Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.listener;

import org.jspecify.annotations.NullMarked;
