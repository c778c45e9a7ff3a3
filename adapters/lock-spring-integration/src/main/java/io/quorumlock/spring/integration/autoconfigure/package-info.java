/**
 * Auto-configuration for the Spring Integration lock registry. Begin with
 * {@link LockRegistryAutoConfiguration}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.integration.autoconfigure;

import org.jspecify.annotations.NullMarked;
