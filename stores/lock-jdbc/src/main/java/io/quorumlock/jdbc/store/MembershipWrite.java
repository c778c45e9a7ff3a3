package io.quorumlock.jdbc.store;

import java.util.List;

import io.quorumlock.node.MembershipEntry;
import io.quorumlock.node.MembershipViewRecord;
import io.quorumlock.node.NodeDecision;
import org.jspecify.annotations.Nullable;

/**
 * A change of the membership view and of one entry, which is stored completely or not at
 * all.
 * <p>
 * The incarnation and the entry must still be as they were read. A write that replaces
 * the view requires the same of the whole row of the view, because it rests on a count of
 * the entries and on the view being void. Any other write requires only the same name and
 * state, and is added to the row. All members can therefore take or report a view at
 * once, without a conflict.
 *
 * @param id the id of the entry
 * @param former the row of the view as it was read, or {@code null} if there was none
 * @param formerEntry the entry as it was read, or {@code null} if there was none
 * @param nextEntry the new entry, or {@code null} if it is removed
 * @param enters whether the entry is created. Otherwise, it must not have expired
 * @param messages the announcements, which are published only if the write succeeds
 */
public record MembershipWrite(String id, @Nullable StoredMembershipView former, MembershipViewRecord next,
		@Nullable MembershipEntry formerEntry, @Nullable MembershipEntry nextEntry, boolean enters,
		List<NodeDecision.Message> messages) {

	/** Returns whether the record and the entry stay as they were read. */
	boolean changesNothing() {
		return this.former != null && this.former.record().equals(this.next) && this.nextEntry != null
				&& this.nextEntry.equals(this.formerEntry);
	}

	/** Returns whether the write keeps the view, and is added to its row. */
	public boolean isRelative() {
		return this.former != null && this.former.record().incarnation() == this.next.incarnation()
				&& this.former.record().view().equals(this.next.view());
	}

	/** Returns by how much the write raises {@link StoredMembershipView#turnover()}. */
	public int turnover() {
		return (this.enters || this.nextEntry == null) ? 1 : 0;
	}

	/** Returns how many takers a relative write adds. */
	public int addedTakers() {
		return this.next.takers() - ((this.former != null) ? this.former.record().takers() : 0);
	}

}
