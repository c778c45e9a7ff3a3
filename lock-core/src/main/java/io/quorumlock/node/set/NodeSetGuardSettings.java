package io.quorumlock.node.set;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What an instance registers on its nodes, and how it reacts to a conflict.
 *
 * @param format how it keeps locks; instances of different formats do not see each
 * other's
 * @param pause the longest time until it registers again
 * @param refusesFor whether it refuses a node because of a conflict with another
 * instance, or only warns
 * @param elsewhere the instances that were last seen in stores without a vote; must not
 * block
 */
public record NodeSetGuardSettings(Member member, String format, int quorum, Duration pause,
		Predicate<PeerNodeSet> refusesFor, Supplier<List<PeerNodeSet>> elsewhere) {

	/** The usual settings, of an instance that knows no other store. */
	public static NodeSetGuardSettings of(Member member, String format, int quorum, boolean refuses) {
		return new NodeSetGuardSettings(member, format, quorum, Duration.ofSeconds(15), (other) -> refuses, List::of);
	}

	/** The same for an instance that also looks into other stores. */
	public NodeSetGuardSettings withOtherStores(Supplier<List<PeerNodeSet>> seen, boolean refuses) {
		return new NodeSetGuardSettings(this.member, this.format, this.quorum, this.pause,
				(other) -> other.elsewhere() ? refuses : this.refusesFor.test(other), seen);
	}

}
