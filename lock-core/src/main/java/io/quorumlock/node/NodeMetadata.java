package io.quorumlock.node;

/**
 * The metadata that a node keeps about the instances that use it. Older versions write no
 * metadata, so missing metadata shows that such a version has used the node. All times
 * are milliseconds of the node's clock.
 *
 * @param guardHeldUntil until when an instance may still hold a lease of the node's
 * longest lease time
 * @param nextGuardMillis the longest of the shorter lease times that the node has been
 * told since then, or zero if there is none
 * @param flaggableFrom from when the node may be {@linkplain ProtocolFlag flagged}
 */
public record NodeMetadata(long guardHeldUntil, long nextGuardMillis, long flaggableFrom) {

	NodeMetadata withGuard(long heldUntil, long nextMillis) {
		return new NodeMetadata(heldUntil, nextMillis, this.flaggableFrom);
	}

	NodeMetadata withFlaggableFrom(long millis) {
		return new NodeMetadata(this.guardHeldUntil, this.nextGuardMillis, millis);
	}

}
