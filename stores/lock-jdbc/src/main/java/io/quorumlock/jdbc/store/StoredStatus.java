package io.quorumlock.jdbc.store;

import java.util.List;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeNotes;
import io.quorumlock.node.RollEntry;
import org.jspecify.annotations.Nullable;

/**
 * What one statement has read about the node as a whole.
 *
 * @param row the row of the notes, if there is one
 * @param entries the entries of the present incarnation, including those that have
 * expired. Only a beat reads them
 * @param hasStrangers whether a living session is not on the roll; {@code true} also if
 * that was not read
 */
public record StoredStatus(StoredState state, @Nullable StoredNotes row, List<RollEntry> entries,
		boolean hasStrangers) {

	/**
	 * Returns the notes that count. If the row of the node is lost, these are the last
	 * notes that were written.
	 */
	@Nullable NodeNotes notes() {
		if (this.row == null) {
			return null;
		}
		Incarnation incarnation = this.state.incarnation();
		return (incarnation != null) ? this.row.in(incarnation) : this.row.notes();
	}

}
