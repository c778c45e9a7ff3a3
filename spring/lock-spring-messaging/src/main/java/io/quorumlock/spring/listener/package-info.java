/**
 * This package is internal and may change in any version.
 * <p>
 * Starts and stops message listener containers with the leadership of their role, and
 * hands messages back that arrive too late. Begin with {@code ContainerControl}.
 */
@NullMarked
package io.quorumlock.spring.listener;

import org.jspecify.annotations.NullMarked;
