package io.quorumlock.verification.histories;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.histories.Comparison.Figure;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs a history, and fails if it is unsafe or serves clearly worse than a release. */
@RealTime
final class Judge {

	private Judge() {
	}

	/**
	 * Requires exclusion and rising tokens, and returns how the instances were served.
	 */
	static Service requireSafe(String title, Plan plan, String versions) throws InterruptedException {
		return safe(title, plan, Run.sideBySide(title, plan, versions).get(0));
	}

	/**
	 * Also requires that no figure is clearly worse than on the baseline, beyond the
	 * allowance of the run. A figure counts only if it is worse again in a second run,
	 * whereas a violation counts at once.
	 */
	static Service requireNoWorse(String title, Plan plan, String versions, String baseline)
			throws InterruptedException {
		return compare(title, plan, versions, baseline, Run.Outcome::allowance);
	}

	/** Requires the same of the present version, but allows for nothing. */
	static Service requireNoWorseWithoutAllowance(String title, Plan plan, String baseline)
			throws InterruptedException {
		return compare(title, plan, Run.PRESENT, baseline, (outcome) -> Allowance.NONE);
	}

	private static Service compare(String title, Plan plan, String versions, String baseline,
			Function<Run.Outcome, Allowance> allowanceOf) throws InterruptedException {
		Set<Figure> worse = EnumSet.allOf(Figure.class);
		for (int attempt = 1;; attempt++) {
			List<Run.Outcome> outcomes = Run.sideBySide((attempt == 1) ? title : title + "-again", plan, versions,
					baseline);
			Service service = safe(title, plan, outcomes.get(0));
			Allowance allowance = allowanceOf.apply(outcomes.get(0));
			worse.retainAll(Comparison.worse(service, outcomes.get(1).service(), allowance));
			if (worse.isEmpty() || attempt == 2) {
				assertThat(worse)
					.as("what is worse in %s%n%s: %s%n%s: %s%n%s%n%s", title, versions, service, baseline,
							outcomes.get(1).service(), allowance, plan)
					.isEmpty();
				return service;
			}
		}
	}

	private static Service safe(String title, Plan plan, Run.Outcome outcome) {
		assertThat(outcome.violations()).as("the violations in %s: %s", title, plan).isEmpty();
		return outcome.service();
	}

}
