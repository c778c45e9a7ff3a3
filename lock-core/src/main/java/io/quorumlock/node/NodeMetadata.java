package io.quorumlock.node;

/**
 * What a node has noted about the instances that use it. Older versions write no notes,
 * so missing notes show that such a version has used the node. All times are milliseconds
 * of the node's clock.
 *
 * @param guardHeldUntil until when an instance may still hold a lease of the node's
 * longest lease time
 * @param nextGuardMillis the longest of the shorter lease times that the node has been
 * told since then, or zero if there is none
 * @param flaggableFrom from when the node may be {@linkplain ProtocolFlag sealed}
 */
public record NodeMetadata(long guardHeldUntil, long nextGuardMillis, long flaggableFrom) {

	NodeMetadata withGuard(long heldUntil, long nextMillis) {
		return new NodeMetadata(heldUntil, nextMillis, this.flaggableFrom);
	}

	NodeMetadata withFlaggableFrom(long millis) {
		return new NodeMetadata(this.guardHeldUntil, this.nextGuardMillis, millis);
	}

}
