/**
 * Lets the auto-configuration work on the module path as an automatic module would. Begin
 * with {@link ModuleAccess}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.module;

import org.jspecify.annotations.NullMarked;
