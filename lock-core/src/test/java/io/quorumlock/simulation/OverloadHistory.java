package io.quorumlock.simulation;

import java.time.Duration;
import java.util.List;

import io.quorumlock.Lease;

/**
 * A history in which nodes with limited capacity go through {@linkplain Spell spells} of
 * slowness and overload. It checks I13: no call for a free lock fails while a majority
 * answers within its deadline, and calls succeed again within a second after an overload
 * has ended. A lock that is held stays held, and no grant is left behind.
 */
final class OverloadHistory {

	private static final Duration RECOVERY = Duration.ofSeconds(1);

	private final LoadedCluster cluster;

	OverloadHistory(long seed, Variant variant) {
		this.cluster = new LoadedCluster(new World(seed), new int[] { 1, 3, 1, 5 }[Math.floorMod(seed, 4)], variant);
	}

	/**
	 * Plays spells one after the other.
	 * @throws Violation if an invariant was broken
	 */
	void play(List<Spell> spells) {
		spells.forEach(this::play);
		this.cluster.pass(LoadedCluster.WAIT.plus(RECOVERY));
		if (this.cluster.openCalls() > 0) {
			throw new Violation("deadline", this.cluster.openCalls() + " calls have never ended");
		}
		for (LimitedNode node : this.cluster.nodes()) {
			if (!node.owned().isEmpty()) {
				throw new Violation("I8", "Grants were left behind: " + node.owned());
			}
		}
	}

	private void play(Spell spell) {
		Lease held = this.cluster.hold(spell.survivingLease());
		spell.play(this.cluster);
		this.cluster.call(RECOVERY, (outcome) -> outcome.requireGranted("within a second after " + spell));
		this.cluster.pass(RECOVERY);
		this.cluster.work(RECOVERY);
		if (!held.isHeld()) {
			throw new Violation("I13", "A lock that was held was lost in " + spell);
		}
		held.release();
		this.cluster.pass(RECOVERY);
	}

}
