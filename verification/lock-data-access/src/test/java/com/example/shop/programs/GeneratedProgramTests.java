package com.example.shop.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;

import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs generated JPA programs with and without their locks, and compares the rows of all
 * tables, the values that were read, and the exceptions. {@link Prices} has the only
 * accepted differences.
 * <p>
 * A failure prints programs from which all needless steps were removed. In them, a
 * variable such as {@code cart1} is found by its ID when it is first used, and one with
 * the ID 8 or 9 is created and persisted. {@code kept} is the object that the program
 * first got from an attribute. {@link Topic} has the rows that each program starts from.
 */
@Tag("gate")
@OpenEnded
class GeneratedProgramTests {

	/** The number of programs without another writer. Half as many races follow. */
	private static final int PROGRAMS = Integer.getInteger("programs", Cases.count(200, 2000));

	/** How many faulty programs a failure prints. */
	private static final int SHOWN = Integer.getInteger("shown", 3);

	@Test
	void lockChangesNothingIfNobodyElseWrites() {
		check(Generator::quiet, PROGRAMS);
	}

	/** The program may also be refused, or be warned of a collection that differs. */
	@Test
	void lockedWorkSeesTheSameAsInAFreshPersistenceContext() {
		check(Generator::race, (PROGRAMS + 1) / 2);
	}

	private void check(LongFunction<Program> generator, int programs) {
		Map<String, Integer> faulty = new TreeMap<>();
		List<String> reports = new ArrayList<>();
		int completed = 0;
		for (long seed = Cases.seed(); seed < Cases.seed() + programs; seed++) {
			Verdict verdict = Verdict.of(generator.apply(seed));
			completed += verdict.completed() ? 1 : 0;
			if (verdict.isFaulty()) {
				faulty.merge(verdict.kinds().toString(), 1, Integer::sum);
				if (reports.size() < SHOWN) {
					reports.add("-Dseed=" + seed + " -Dprograms=1\n" + verdict.shrunk());
				}
			}
		}
		assertThat(faulty)
			.withFailMessage(() -> "Of %d programs, so many have each kind of fault: %s%n%n%s".formatted(programs,
					faulty, String.join("\n", reports)))
			.isEmpty();
		if (programs >= 100) {
			assertThat(completed).as("the programs that run to their end").isGreaterThan(programs / 2);
		}
	}

}
