package io.quorumlock.spring.autoconfigure.store;

import java.util.List;

/**
 * Takes the place of the store in an application that has none. The lock manager then
 * exists, but refuses every request. If it did not exist, code that looks it up on demand
 * might run without locks.
 *
 * @see NoStoreCheck
 */
public final class NoStore implements Store {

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
