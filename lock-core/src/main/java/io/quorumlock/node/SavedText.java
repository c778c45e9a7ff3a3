package io.quorumlock.node;

import java.util.Comparator;

/**
 * A text that a holder has saved with a lock for those who come after it.
 *
 * @param token the fencing token of the holder; zero if nothing was saved
 * @param revision how many texts the holder had saved before
 */
public record SavedText(long token, long revision, String text) implements Comparable<SavedText> {

	/** Stands for a text where none was saved. */
	public static final SavedText NONE = new SavedText(0, 0, "");

	/**
	 * What the keys of the runs of jobs begin with, which have more room than a
	 * checkpoint.
	 */
	public static final String RUNS = "@runs:";

	public static final int MAX_RUNS_BYTES = 8192;

	private static final Comparator<SavedText> ORDER = Comparator.comparingLong(SavedText::token)
		.thenComparingLong(SavedText::revision);

	public boolean exists() {
		return this.token > 0;
	}

	/** Compares the order in which two texts were saved. */
	@Override
	public int compareTo(SavedText other) {
		return ORDER.compare(this, other);
	}

}
