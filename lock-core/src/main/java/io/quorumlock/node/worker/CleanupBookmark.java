package io.quorumlock.node.worker;

import java.time.Duration;

/**
 * How far the cleanup has come on its pass through the names, as a store keeps it for all
 * instances. See {@link StoreCleanup}.
 *
 * @param next where the next page begins, or an empty string after the last page
 * @param claimedUntil until when the pass belongs to the instance that has written the
 * bookmark, in milliseconds of the store's clock
 */
public record CleanupBookmark(String next, long claimedUntil) {

	/** What a store without a bookmark, or with one that cannot be read, stands for. */
	public static final CleanupBookmark NONE = new CleanupBookmark("", 0);

	/**
	 * Returns whether an instance has the pass. A claim that ends too far ahead does not
	 * count, because it dates from before the clock was set back.
	 * @param claim how long a claim lasts
	 */
	public boolean isClaimed(long nowMillis, Duration claim) {
		return this.claimedUntil > nowMillis && this.claimedUntil <= nowMillis + 2 * claim.toMillis();
	}

}
