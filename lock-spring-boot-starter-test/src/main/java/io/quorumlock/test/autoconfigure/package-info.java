/**
 * Auto-configuration that gives a Spring Boot test in-memory locks. Begin with
 * {@link AutoConfigureTestLocks}. Internal, except for {@link AutoConfigureTestLocks}:
 * may change in any version.
 */
@NullMarked
package io.quorumlock.test.autoconfigure;

import org.jspecify.annotations.NullMarked;
