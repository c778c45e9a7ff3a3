package io.quorumlock.jdbc.store;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.MembershipEntry;
import io.quorumlock.node.NodeMetadata;
import org.jspecify.annotations.Nullable;

/**
 * What one statement has read about the node as a whole.
 *
 * @param row the row of the metadata, if there is one
 * @param view the row of the view, if there is one
 * @param entry the entry of the instance that has sent the heartbeat, which may no longer
 * count
 * @param hasStrangers whether a living session is outside the roll call
 * @param hasLegacyEntries whether an instance of version 0.4 has an entry
 */
public record StoredStatus(StoredState state, @Nullable StoredNodeMetadata row, @Nullable StoredMembershipView view,
		@Nullable MembershipEntry entry, boolean hasStrangers, boolean hasLegacyEntries) {

	/** Creates the result of a status query, which reads nothing about the roll call. */
	public StoredStatus(StoredState state, @Nullable StoredNodeMetadata row) {
		this(state, row, null, null, true, true);
	}

	/**
	 * Returns the metadata that counts. If the row of the node is lost, this is the last
	 * metadata that was written.
	 */
	@Nullable NodeMetadata metadata() {
		if (this.row == null) {
			return null;
		}
		Incarnation incarnation = this.state.incarnation();
		return (incarnation != null) ? this.row.in(incarnation) : this.row.metadata();
	}

}
