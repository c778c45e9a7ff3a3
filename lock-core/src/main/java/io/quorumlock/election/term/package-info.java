/**
 * This package is internal and may change in any version.
 * <p>
 * One term of this instance as a leader, from the grant of the role to an orderly end.
 * Begin with {@link TermLifecycle} and its design note.
 */
@NullMarked
package io.quorumlock.election.term;

import org.jspecify.annotations.NullMarked;
