package io.quorumlock.jdbc.store;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeNotes;
import io.quorumlock.node.Words;
import org.jspecify.annotations.Nullable;

/**
 * The row of {@code lock_session} that holds the {@link NodeNotes}. It names the
 * incarnation and the longest lease time for which it was written. Older versions change
 * both without touching the row, which then no longer counts.
 *
 * @param incarnation the start of the incarnation
 * @param guards the number of the format, the longest lease time and the next longest
 * @param guardHeldUntil see {@link NodeNotes#guardHeldUntil()}
 * @param sealableFrom see {@link NodeNotes#sealableFrom()}
 */
public record StoredNotes(long incarnation, String guards, long guardHeldUntil, String sealableFrom) {

	private static final String FORMAT = "1";

	public static StoredNotes of(Incarnation incarnation, NodeNotes notes) {
		return new StoredNotes(incarnation.startedAt(),
				guardsOf(incarnation.longestLeaseMillis()) + notes.nextGuardMillis(), notes.guardHeldUntil(),
				Long.toString(notes.sealableFrom()));
	}

	/** Returns how {@link #guards()} begins for a longest lease time. */
	static String guardsOf(long longestLeaseMillis) {
		return FORMAT + " " + longestLeaseMillis + " ";
	}

	/** Returns the notes, or {@code null} if an older version has left them behind. */
	@Nullable NodeNotes in(Incarnation present) {
		boolean counts = this.incarnation == present.startedAt()
				&& this.guards.startsWith(guardsOf(present.longestLeaseMillis()));
		return counts ? notes() : null;
	}

	/** Returns the notes, or {@code null} if this version does not understand them. */
	public @Nullable NodeNotes notes() {
		return Words.read(this.guards + " " + this.sealableFrom, (words) -> {
			if (!words.next().equals(FORMAT)) {
				return null;
			}
			words.next();
			return new NodeNotes(this.guardHeldUntil, words.number(), words.number());
		});
	}

}
