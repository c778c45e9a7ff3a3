package io.quorumlock.quorum.engine;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Whether the application of an engine has a store. Without one, requests for locks and
 * roles fail at once, instead of waiting for nodes that will never answer. This class is
 * thread-safe.
 */
public final class StorePresence {

	private volatile @Nullable Supplier<RuntimeException> refusal;

	StorePresence() {
	}

	/**
	 * Declares that there is no store.
	 * @param refusal creates the exception for each request
	 */
	public void markMissing(Supplier<RuntimeException> refusal) {
		this.refusal = refusal;
	}

	/** Returns whether there is no store. */
	public boolean isMissing() {
		return this.refusal != null;
	}

	/** Throws an exception if there is no store. */
	public void require() {
		Supplier<RuntimeException> failure = this.refusal;
		if (failure != null) {
			throw failure.get();
		}
	}

}
