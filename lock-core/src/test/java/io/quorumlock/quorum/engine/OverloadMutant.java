package io.quorumlock.quorum.engine;

import java.util.List;

import io.quorumlock.quorum.engine.EngineParts.LinkFactory;
import io.quorumlock.quorum.link.OverloadRules;
import io.quorumlock.quorum.link.OverloadedLinkMutants;
import io.quorumlock.quorum.queue.HandOverMutants;
import io.quorumlock.simulation.Spell;
import io.quorumlock.simulation.Variant;

/**
 * The protocol without one of its rules for slow and overloaded nodes.
 *
 * @param variant the classes to run
 * @param spell the spell in which the simulation must notice that the rule is missing
 */
public record OverloadMutant(Variant variant, Spell spell) {

	public static List<OverloadMutant> all() {
		return List.of(of("late vote not counted", Spell.SLOW_REQUESTS, OverloadedLinkMutants::givingUpWhenOverdue),
				of("no deadline while an answer is awaited", Spell.EXCESSIVE_BURST,
						OverloadedLinkMutants::neverOverdue),
				of("breaker spares a node that is needed", Spell.SLOW_REQUESTS, OverloadedLinkMutants::neverNeeded),
				of("node that is back not asked again", Spell.CHANGING_MINORITY, OverloadedLinkMutants::neverBack),
				of("silent store never down", Spell.OUTAGE, OverloadedLinkMutants.NEVER_DOWN),
				of("time in line counted as silence", Spell.LONG_LINE, OverloadedLinkMutants.BLAMING_THE_LINE),
				of("renewals wait behind acquires", Spell.EXCESSIVE_BURST, OverloadedLinkMutants.RENEWING_LAST),
				of("releases wait behind acquires", Spell.EXCESSIVE_BURST, OverloadedLinkMutants.RELEASING_LAST),
				of("requests of callers that have gone not dropped", Spell.EXCESSIVE_BURST,
						OverloadedLinkMutants::neverWithdrawing),
				of("breaker holds back releases", Spell.RETURNING_MINORITY,
						OverloadedLinkMutants.HOLDING_BACK_RELEASES),
				of("oldest caller always served first", Spell.LASTING_OVERLOAD, OverloadedLinkMutants.OLDEST_FIRST),
				of("node that falls behind serves the newest caller first", Spell.EXCESSIVE_BURST,
						OverloadedLinkMutants::takingEveryWithdrawalForGivingUp),
				new OverloadMutant(new Mutant("turn never ends if messages are lost")
					.withParts((parts) -> parts.withHandOffs(HandOverMutants.ENDLESS_TURN)), Spell.LOST_MESSAGES),
				of("survey reports held permits as free", Spell.SCARCE_PERMITS,
						OverloadedLinkMutants::findingEverythingFree),
				of("queue without a limit", Spell.FLOOD, OverloadedLinkMutants.WITHOUT_LIMIT));
	}

	private static OverloadMutant of(String name, Spell spell, LinkFactory links) {
		return new OverloadMutant(new Mutant(name).withParts((parts) -> parts.withLinks(links)), spell);
	}

	private static OverloadMutant of(String name, Spell spell, OverloadRules rules) {
		return of(name, spell, (node, settings, ticker, timers) -> OverloadedLinkMutants.withRules(node, settings,
				ticker, timers, rules));
	}

	@Override
	public String toString() {
		return this.variant.toString();
	}

}
