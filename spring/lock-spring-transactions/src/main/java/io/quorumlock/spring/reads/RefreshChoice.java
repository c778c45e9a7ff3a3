package io.quorumlock.spring.reads;

import org.jspecify.annotations.Nullable;

/** What the application has decided about the refresh of entities under a lock. */
public enum RefreshChoice {

	/** Entities are refreshed, and the first change causes a warning. */
	UNDECIDED,

	/** Entities are refreshed, and the application expects them to change. */
	CONFIRMED,

	/** Entities are left alone. */
	OFF;

	/** Returns the choice for a value of {@code refresh-entities}. */
	public static RefreshChoice of(@Nullable Boolean setting) {
		if (setting == null) {
			return UNDECIDED;
		}
		return setting ? CONFIRMED : OFF;
	}

}
