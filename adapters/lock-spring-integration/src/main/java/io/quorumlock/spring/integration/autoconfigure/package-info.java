/**
 * This package is internal and may change in any version.
 * <p>
 * Auto-configuration for the Spring Integration lock registry. Begin with
 * {@link LockRegistryAutoConfiguration}.
 */
@NullMarked
package io.quorumlock.spring.integration.autoconfigure;

import org.jspecify.annotations.NullMarked;
