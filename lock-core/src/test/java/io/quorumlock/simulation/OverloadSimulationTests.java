package io.quorumlock.simulation;

import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

import io.quorumlock.quorum.engine.OverloadMutant;
import io.quorumlock.quorum.engine.Production;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Runs the production classes through slow spells and overloads in virtual time. Also
 * runs variants with one rule left out, which must be detected. {@code -Doverloads} sets
 * the number of mixed histories, {@code -Dseed} the first one.
 */
@OpenEnded
class OverloadSimulationTests {

	/** All but the flood, which takes much longer than the others. */
	private static final List<Spell> MIXED = List.copyOf(EnumSet.complementOf(EnumSet.of(Spell.FLOOD)));

	private static final int MUTANT_HISTORIES = 12;

	private static final long LAGGING_NODE_SEED = 1798313547005L;

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FLOOD")
	void spellBreaksNothingOnOneNodeOrOnThree(Spell spell) {
		requireNoViolation(0, List.of(spell));
		requireNoViolation(1, List.of(spell));
	}

	@Test
	@Tag("slow")
	void floodBreaksNothing() {
		requireNoViolation(0, List.of(Spell.FLOOD));
	}

	@Test
	@Tag("slow")
	void mixedSpellsBreakNothing() {
		LongStream.range(0, Long.getLong("overloads", 12)).forEach((each) -> playMixedSpells(Cases.seed() + each));
	}

	/**
	 * In this history, one of three nodes falls behind in a burst. If it then serves the
	 * newest calls while the others serve the oldest, it is still releasing useless
	 * grants during the next spell.
	 */
	@Test
	void nodeThatFallsBehindDoesNotGrantWhatTheOthersNeverReach() {
		requireNoViolation(LAGGING_NODE_SEED, List.of(Spell.EXCESSIVE_BURST, Spell.LONG_LINE));
	}

	/**
	 * In this history, a call skips two of five nodes in the millisecond before the other
	 * three turn out to be slow too.
	 */
	@Test
	void nodesThatWereSkippedAreAskedWithoutRepeatingTheOtherRequests() {
		requireNoViolation(1798372050071L, List.of(Spell.STALL, Spell.LONG_LINE));
	}

	/**
	 * In this history, the renewals that were lost on the way to a node are as many as
	 * the node has room for, just when it is back.
	 */
	@Test
	void lostRenewalsDoNotHoldAReleaseBack() {
		requireNoViolation(57, List.of(Spell.LASTING_OVERLOAD, Spell.RETURNING_MINORITY));
	}

	/**
	 * In this history, five distant nodes have room at such different moments that a
	 * fifth of their work is lost if each simply serves its newest request.
	 */
	@Test
	void overloadedNodesServeTheSameCalls() {
		playMixedSpells(1799214905139L);
	}

	/** In this history, a round trip takes as long as 16 operations. */
	@Test
	void distantNodeIsKeptBusy() {
		playMixedSpells(1799420111128L);
	}

	private static void playMixedSpells(long seed) {
		SplittableRandom random = new SplittableRandom(seed);
		requireNoViolation(seed, random.ints(3, 0, MIXED.size()).mapToObj(MIXED::get).toList());
	}

	private static void requireNoViolation(long seed, List<Spell> spells) {
		assertThatNoException().as("%s; again: -Doverloads=1 -Dseed=%d", spells, seed)
			.isThrownBy(() -> new OverloadHistory(seed, new Production()).play(spells));
	}

	@ParameterizedTest
	@MethodSource("io.quorumlock.quorum.engine.OverloadMutant#all")
	@Tag("slow")
	@Tag("mutant")
	void mutantIsCaught(OverloadMutant mutant) {
		assertThat(LongStream.range(0, MUTANT_HISTORIES).anyMatch((seed) -> breaks(seed, mutant)))
			.as("whether '%s' was noticed in %d histories", mutant, MUTANT_HISTORIES)
			.isTrue();
	}

	private static boolean breaks(long seed, OverloadMutant mutant) {
		try {
			new OverloadHistory(seed, mutant.variant()).play(List.of(mutant.spell()));
			return false;
		}
		catch (Violation violation) {
			return true;
		}
	}

}
