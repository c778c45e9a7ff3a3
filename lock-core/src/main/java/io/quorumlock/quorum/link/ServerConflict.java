package io.quorumlock.quorum.link;

/**
 * A node with two servers, which needs an operator if it lasts.
 *
 * @param description the conflict and its remedy, in whole sentences
 * @param lastedMillis how long ago the conflict began
 */
record ServerConflict(String node, String description, long lastedMillis) {

	private static final String REMEDY = "If that lasts, correct the DNS record, or stop the server that you no longer "
			+ "want. Stop only one server at a time, and wait until all nodes are in sync before you stop the next";

	static ServerConflict withRival(Dispute dispute) {
		return new ServerConflict(dispute.node(),
				"This instance and instance " + dispute.rival() + " are connected to different servers as the node '"
						+ dispute.node()
						+ "'. That node grants no new locks, so that locks stay exclusive. The server of this instance "
						+ "answers INFO with the run_id " + dispute.run() + ". " + REMEDY,
				dispute.lastedMillis());
	}

	static ServerConflict leftBehind(String node, long lastedMillis) {
		return new ServerConflict(node, "The name of the node '" + node + "' leads to another server now. This "
				+ "instance stays with the former server, because leaving it could lose locks or saved state. If the "
				+ "names of all nodes have moved, another instance can hold the same locks on the new servers. "
				+ REMEDY, lastedMillis);
	}

}
