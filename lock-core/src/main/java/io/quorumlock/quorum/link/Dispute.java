package io.quorumlock.quorum.link;

/**
 * A node for which another instance uses, or has lately used, another server.
 *
 * @param node the name of the node
 * @param run the run id of the server to which this instance is connected
 * @param rival the id of the other instance
 * @param isConflict whether the other instance has stayed connected to its server since
 * the dispute began. Otherwise, it may merely not have noticed a restart, or have died
 * @param lastedMillis how long ago the dispute began
 */
record Dispute(String node, String run, String rival, boolean isConflict, long lastedMillis) {

	/** Says why the node grants nothing, as a phrase about the node. */
	String reason() {
		return this.isConflict
				? "instance " + this.rival + " is connected to another server than this instance, so the node grants "
						+ "no locks until both reach the same server"
				: "instance " + this.rival + " was last connected to another Redis process, so the node grants locks "
						+ "again when that instance has reconnected or its locks have expired";
	}

}
