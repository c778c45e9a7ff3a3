/**
 * This package is internal and may change in any version, except for
 * {@link AutoConfigureTestLocks}.
 * <p>
 * Auto-configuration that gives a Spring Boot test in-memory locks. Begin with
 * {@link AutoConfigureTestLocks}.
 */
@NullMarked
package io.quorumlock.test.autoconfigure;

import org.jspecify.annotations.NullMarked;
