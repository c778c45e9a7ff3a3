package io.quorumlock.spring.autoconfigure.store;

import java.util.List;

import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of the store in an application that has none, or that cannot use the
 * one that the library has detected. The lock manager then exists, but refuses every
 * request. If it did not exist, code that looks it up on demand might run without locks.
 *
 * @see NoStoreCheck
 */
public class NoStore implements StoreConnector {

	private final InvalidLockPropertyException failure;

	/**
	 * Creates the placeholder.
	 * @param failure says what is missing. A failed start and each request get a copy
	 */
	public NoStore(InvalidLockPropertyException failure) {
		this.failure = failure;
	}

	/**
	 * Returns the placeholder for an application in which no store was found.
	 * @param nodes the value of {@code lock.nodes} without secrets, or {@code null} if it
	 * is not set
	 */
	public static NoStore notFound(@Nullable String nodes, String advice) {
		return new NoStore(NoStorePolicy.failure(nodes, advice));
	}

	InvalidLockPropertyException failure() {
		return this.failure.copy();
	}

	@Override
	public Connection connect(StoreContext context) {
		return new Connection(List.of(new NoNode("the application has no store for locks", context.timers())), "",
				() -> {
				});
	}

	/** Nothing is shared with other instances, so no other store is searched for them. */
	@Override
	public boolean isStartedForApplication() {
		return true;
	}

}
