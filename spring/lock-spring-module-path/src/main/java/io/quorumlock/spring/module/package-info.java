/**
 * This package is internal and may change in any version.
 * <p>
 * The only code in the Java module {@code lock.spring.boot.autoconfigure}. Begin with
 * {@link GrantedAccess}.
 */
@NullMarked
package io.quorumlock.spring.module;

import org.jspecify.annotations.NullMarked;
