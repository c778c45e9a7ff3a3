package io.quorumlock.spring.autoconfigure.store;

/**
 * The reason why a store was chosen.
 *
 * @param reason the words after "because" in the "Locks:" line at startup
 * @param isImplicit whether the library has chosen the store by itself. Such a choice
 * fails the startup if other instances use a different store
 */
public record StoreChoice(String reason, boolean isImplicit) {

	/** The store is listed in {@code lock.nodes}. */
	public static final StoreChoice LISTED = new StoreChoice("'lock.nodes' says so", false);

	/** Returns a choice that the library has made by itself. */
	public static StoreChoice implicit(String reason) {
		return new StoreChoice(reason, true);
	}

}
