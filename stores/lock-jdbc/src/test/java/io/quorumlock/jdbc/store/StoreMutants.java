package io.quorumlock.jdbc.store;

import io.quorumlock.node.NodeRules;

/**
 * The store with a rule left out.
 */
public final class StoreMutants {

	private StoreMutants() {
	}

	/**
	 * Takes names from sessions that have expired, and leaves these where they are.
	 * @param tables the tables
	 * @return the store
	 */
	public static LeaseStore leavingTheDead(LeaseTables tables) {
		return new LeaseStore(tables, new NodeRules()) {

			@Override
			boolean removeExpiredSessions(RowSnapshot node) {
				return true;
			}

		};
	}

}
