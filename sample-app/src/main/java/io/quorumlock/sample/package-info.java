/**
 * The console, to which all parts of the sample print. Begin with {@link Console}.
 */
@NullMarked
package io.quorumlock.sample;

import org.jspecify.annotations.NullMarked;
