package io.quorumlock.node.set;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What an instance registers on its nodes, and how it reacts to a conflict.
 *
 * @param format the format in which this instance stores locks. Instances with different
 * formats do not see each other's locks
 * @param pause the longest time between two registrations
 * @param refusesFor decides for each conflicting instance whether to refuse the node, or
 * only to warn
 * @param elsewhere supplies the instances that were last seen in stores that this
 * instance searches but does not use for locks. It must not block
 */
public record NodeSetGuardSettings(RegisteredLockManager member, String format, int quorum, Duration pause,
		Predicate<PeerNodeSet> refusesFor, Supplier<List<PeerNodeSet>> elsewhere) {

	/** Creates the usual settings, for an instance that searches no other store. */
	public static NodeSetGuardSettings of(RegisteredLockManager member, String format, int quorum, boolean refuses) {
		return new NodeSetGuardSettings(member, format, quorum, Duration.ofSeconds(15), (other) -> refuses, List::of);
	}

	/** Returns a copy for an instance that also searches other stores. */
	public NodeSetGuardSettings withOtherStores(Supplier<List<PeerNodeSet>> seen, boolean refuses) {
		return new NodeSetGuardSettings(this.member, this.format, this.quorum, this.pause,
				(other) -> other.elsewhere() ? refuses : this.refusesFor.test(other), seen);
	}

}
