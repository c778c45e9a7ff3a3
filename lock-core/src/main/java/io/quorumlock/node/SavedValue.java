package io.quorumlock.node;

import java.util.Comparator;

/**
 * A string that a holder has saved with a lock for later holders, such as a checkpoint.
 * The token and the revision put all saves in order.
 *
 * @param token the fencing token of the holder, or zero if nothing was saved
 * @param revision how many values the holder had saved before this value
 */
public record SavedValue(long token, long revision, String value) implements Comparable<SavedValue> {

	/** The result for a key with which no value was saved. */
	public static final SavedValue NONE = new SavedValue(0, 0, "");

	/**
	 * The prefix of the keys with which jobs save their runs. Those values may be longer
	 * than a checkpoint.
	 */
	public static final String RUNS = "@runs:";

	public static final int MAX_RUNS_BYTES = 8192;

	private static final Comparator<SavedValue> ORDER = Comparator.comparingLong(SavedValue::token)
		.thenComparingLong(SavedValue::revision);

	public boolean exists() {
		return this.token > 0;
	}

	/** Compares two values by the order in which they were saved. */
	@Override
	public int compareTo(SavedValue other) {
		return ORDER.compare(this, other);
	}

}
