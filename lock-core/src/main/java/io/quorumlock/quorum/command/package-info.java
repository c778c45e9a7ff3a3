/**
 * This package is internal and may change in any version.
 * <p>
 * Carries the commands of operators from one instance to another, as a message or through
 * the store's {@link io.quorumlock.node.Mailbox}. Begin with {@code CommandRouter}.
 */
@NullMarked
package io.quorumlock.quorum.command;

import org.jspecify.annotations.NullMarked;
