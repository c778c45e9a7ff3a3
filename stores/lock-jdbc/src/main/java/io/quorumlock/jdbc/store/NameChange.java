package io.quorumlock.jdbc.store;

import java.util.Objects;

import io.quorumlock.node.NameRecord;
import org.jspecify.annotations.Nullable;

/**
 * A change to the row of a name, which applies only if the row is still as it was read.
 *
 * @param former the row as it was read
 * @param holder the public id of the next owner's instance, {@code null} if there is none
 * @param needsAsker whether the change applies only while the asking session is alive
 */
public record NameChange(String name, NameRow former, NameRecord next, @Nullable String holder, boolean needsAsker) {

	boolean changesOwner() {
		return !Objects.equals(this.next.grant(), this.former.record().grant());
	}

	boolean changesValues() {
		return !this.next.savedValues().equals(this.former.record().savedValues());
	}

	/** Whether a row is exactly what this change leaves behind. */
	boolean hasLedTo(NameRow row) {
		return row.version() == this.former.version() + 1 && row.record().equals(this.next);
	}

}
