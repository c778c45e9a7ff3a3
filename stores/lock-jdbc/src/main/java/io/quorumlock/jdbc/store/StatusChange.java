package io.quorumlock.jdbc.store;

import io.quorumlock.node.Incarnation;
import org.jspecify.annotations.Nullable;

/**
 * A change of the incarnation, of the metadata, or of both.
 *
 * @param formerMetadata the row of the metadata as it was read, or {@code null} if there
 * was none
 * @param nextMetadata the new row of the metadata, or {@code null} if it stays as it is
 * @param nowMillis the clock of the database when the rows were read
 */
public record StatusChange(Incarnation former, Incarnation next, @Nullable StoredNodeMetadata formerMetadata,
		@Nullable StoredNodeMetadata nextMetadata, long nowMillis) {

	/** Returns whether the longest lease time falls. */
	public boolean isFall() {
		return this.next.longestLeaseMillis() < this.former.longestLeaseMillis();
	}

	/** Returns the time that no session may outlast if the longest lease time falls. */
	public long lastExpiry() {
		return this.nowMillis + this.next.longestLeaseMillis();
	}

}
