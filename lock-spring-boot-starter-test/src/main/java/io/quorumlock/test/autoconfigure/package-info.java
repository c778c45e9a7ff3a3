/**
 * Auto-configuration that gives a Spring Boot test in-memory locks. Begin with
 * {@link AutoConfigureTestLocks}. {@link TestLocksAutoConfiguration} is internal and may
 * change in any version.
 */
@NullMarked
package io.quorumlock.test.autoconfigure;

import org.jspecify.annotations.NullMarked;
