/**
 * This package is internal and may change in any version.
 * <p>
 * The tables of a voting node, and the statements that keep them consistent. Begin with
 * {@code LeaseStore}.
 * <p>
 * The column {@code fence} of {@code lock_name} is the highest token of a name, and
 * {@code fence_kept_until} says how long that token is kept. Neither has anything to do
 * with the fence table {@code lock_fence}, which the package {@code fence} uses for the
 * transactions of the application. In the names of the column {@code texts} and the table
 * {@code lock_text}, "text" stands for a saved value.
 * <p>
 * An <em>incarnation</em> is the period since the database last may have lost data. Row 1
 * of {@code lock_node} describes it. Its <em>incarnation markers</em> are the rows with
 * an empty key in {@code lock_name} and {@code lock_session}. They record where they were
 * written, so a table that was emptied, restored or replicated has no genuine marker. The
 * markers reuse the ordinary columns: in the marker of {@code lock_name}, for example,
 * {@code fence} is the start of the incarnation.
 * <p>
 * The rows of {@code lock_session} whose ids begin with {@code @} or {@code e.} are no
 * sessions. They hold the node's metadata ({@link StoredNodeMetadata}), the bookmark of
 * the cleanup ({@link BookmarkRow}), the mailbox ({@link MailboxRows}), and the
 * membership view with its entries ({@link MembershipRows}). {@link ProtocolFlagColumn}
 * describes how row 1 of {@code lock_node} stores the flag.
 */
@NullMarked
package io.quorumlock.jdbc.store;

import org.jspecify.annotations.NullMarked;
