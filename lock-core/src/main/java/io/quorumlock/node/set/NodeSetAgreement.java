package io.quorumlock.node.set;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Whether all instances of a namespace are known to use the nodes that this instance
 * lists, with the same quorum.
 *
 * @param instances the instances that are registered on the nodes that have answered
 * @param disagreement a sentence that says what differs or what is unknown, or
 * {@code null} if all instances agree
 */
public record NodeSetAgreement(List<RegisteredInstance> instances, @Nullable String disagreement) {

	/** The result if the nodes have not answered in time. */
	public static final NodeSetAgreement UNKNOWN = new NodeSetAgreement(List.of(),
			"The store has not listed the instances in time");

	public boolean agreed() {
		return this.disagreement == null;
	}

	/**
	 * Adds a conflict that the lists of nodes do not show.
	 * @param conflict sentences that say what differs, or {@code null} if nothing does
	 */
	public NodeSetAgreement with(@Nullable String conflict) {
		return (conflict != null) ? new NodeSetAgreement(this.instances, conflict) : this;
	}

}
