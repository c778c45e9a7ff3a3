package io.quorumlock.node;

import java.util.List;

/**
 * Tells a {@link WitnessNode} on which processes an instance relies for the other nodes.
 * It replaces the instance's earlier declaration, and counts only in the present
 * incarnation. The answer is {@link Answer.Rivals}. Only Redis offers this operation, so
 * its rules are in {@code witness-rules.lua} and not in {@link NodeRules}.
 *
 * @param id identifies the instance, and has only letters and digits
 * @param number rises with each declaration, so that the node can ignore a late one
 * @param holder the id of the instance, which the node reports to its rivals
 * @param guardMillis for how long after its last answer a process is in use
 * @param uses the processes. An empty list withdraws the declaration
 */
public record Declaration(String id, long number, String holder, long guardMillis,
		List<Use> uses) implements Operation {

	/**
	 * The channel on which a node announces that the declarations for an identity have
	 * begun or ceased to differ. The message is that identity.
	 */
	public static final String CHANNEL = "servers";

	/** Leaves out the id, with which anybody could withdraw the declaration. */
	@Override
	public String toString() {
		return "Declaration[number=%d, holder=%s, guardMillis=%d, uses=%s]".formatted(this.number, this.holder,
				this.guardMillis, this.uses);
	}

	/**
	 * A process whose votes the instance may count.
	 *
	 * @param silentMillis how long ago the process last answered, or zero while the
	 * instance is connected to it
	 */
	public record Use(RedisProcess process, long silentMillis) {
	}

	/**
	 * An instance that uses another process with the same identity.
	 *
	 * @param of the process of the asking instance
	 * @param holder the id of the other instance
	 * @param silentMillis how long ago the other instance was last known to be connected
	 * to its process
	 * @param remainingMillis how long its use lasts unless it is declared again
	 */
	public record Rival(RedisProcess of, String holder, long silentMillis, long remainingMillis) {
	}

}
