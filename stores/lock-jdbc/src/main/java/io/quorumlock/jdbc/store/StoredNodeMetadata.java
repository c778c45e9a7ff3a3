package io.quorumlock.jdbc.store;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.LineCodec;
import io.quorumlock.node.NodeMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The row of {@code lock_session} that holds the {@link NodeMetadata}. It names the
 * incarnation and the longest lease time for which it was written. Older versions change
 * both without touching the row, which then no longer counts.
 *
 * @param incarnation the start of the incarnation
 * @param guards the number of the format, the longest lease time and the next longest
 * @param guardHeldUntil see {@link NodeMetadata#guardHeldUntil()}
 * @param flaggableFrom see {@link NodeMetadata#flaggableFrom()}
 */
public record StoredNodeMetadata(long incarnation, String guards, long guardHeldUntil, String flaggableFrom) {

	private static final String FORMAT = "1";

	public static StoredNodeMetadata of(Incarnation incarnation, NodeMetadata metadata) {
		return new StoredNodeMetadata(incarnation.startedAt(),
				guardsOf(incarnation.longestLeaseMillis()) + metadata.nextGuardMillis(), metadata.guardHeldUntil(),
				Long.toString(metadata.flaggableFrom()));
	}

	/** Returns how {@link #guards()} begins for a longest lease time. */
	static String guardsOf(long longestLeaseMillis) {
		return FORMAT + " " + longestLeaseMillis + " ";
	}

	/** Returns the metadata, or {@code null} if an older version has left it behind. */
	@Nullable NodeMetadata in(Incarnation present) {
		boolean counts = this.incarnation == present.startedAt()
				&& this.guards.startsWith(guardsOf(present.longestLeaseMillis()));
		return counts ? metadata() : null;
	}

	/** Returns the metadata, or {@code null} if this version does not understand it. */
	public @Nullable NodeMetadata metadata() {
		return LineCodec.read(this.guards + " " + this.flaggableFrom, (fields) -> {
			if (!fields.next().equals(FORMAT)) {
				return null;
			}
			fields.next();
			return new NodeMetadata(this.guardHeldUntil, fields.number(), fields.number());
		});
	}

}
