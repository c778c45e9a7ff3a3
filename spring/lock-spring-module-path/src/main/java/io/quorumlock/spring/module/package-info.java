/**
 * The only code in the Java module {@code lock.spring.boot.autoconfigure}. Begin with
 * {@link GrantedAccess}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.module;

import org.jspecify.annotations.NullMarked;
