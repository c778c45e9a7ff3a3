/**
 * The API for locking a block of code with the protection that an annotated method has.
 * Begin with {@link LockTemplate}.
 */
@NullMarked
package io.quorumlock.template;

import org.jspecify.annotations.NullMarked;
