package com.example.shop.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.LongFunction;

import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs generated JPA programs with and without their locks, and compares the rows of all
 * tables, the values that were read, and the exceptions. {@link Prices} and
 * {@link Verdict} have the only accepted differences. A {@link Setting} decides in which
 * kind of application a program runs.
 * <p>
 * A failure prints programs from which all needless steps were removed. In them, a
 * variable such as {@code cart1} is found by its ID when it is first used, and one with
 * the ID 8 or 9 is created and persisted. {@code kept} is the object that the program
 * first got from an attribute, or that it got at {@code keep}. {@link Topic} has the rows
 * that each program starts from.
 */
@Tag("gate")
@OpenEnded
class GeneratedProgramTests {

	/** The number of programs without another writer. Half as many races follow. */
	private static final int PROGRAMS = Integer.getInteger("programs", Cases.count(200, 2000));

	/** The number of programs in each test that starts a shop of its own. */
	private static final int PROGRAMS_OF_SETTING = Integer.getInteger("programs", Cases.count(30, 500));

	/** How many faulty programs a failure prints. */
	private static final int SHOWN = Integer.getInteger("shown", 3);

	@Test
	void lockChangesNothingIfNobodyElseWrites() {
		check(Setting.SHARED, Generator::quiet, PROGRAMS);
	}

	/** The program may also be refused, or be warned of a collection that differs. */
	@Test
	void lockedWorkSeesTheSameAsInAFreshPersistenceContext() {
		check(Setting.SHARED, Generator::race, (PROGRAMS + 1) / 2);
	}

	@Test
	@Tag("slow")
	void callbacksAndTriggersDoNotNoticeTheLock() {
		check(Setting.CALLBACKS, Generator::quiet, PROGRAMS_OF_SETTING);
	}

	/** The program removes and merges an entity, whose new row then has no time. */
	@Test
	@Tag("slow")
	void timeThatTheOwnInsertLeftOutCausesNoWarning() {
		checkSeed(Setting.CALLBACKS, Generator::quiet, 1799428948058L);
	}

	/** The merge of a detached entity brings back the time from before the trigger. */
	@Test
	@Tag("slow")
	void readOnlyEntityWhoseTimeAMergeHasChangedMayBeWarnedOf() {
		checkSeed(Setting.CALLBACKS, Generator::quiet, 1799511005470L);
	}

	@Test
	@Tag("slow")
	void entityWithCallbacksKeepsItsProtection() {
		check(Setting.CALLBACKS, Generator::race, PROGRAMS_OF_SETTING);
	}

	@Test
	@Tag("slow")
	void normalizedJsonIsNoChange() {
		check(Setting.JSONB, Generator::quiet, PROGRAMS_OF_SETTING);
	}

	@Test
	@Tag("slow")
	void entityWithJsonKeepsItsProtection() {
		check(Setting.JSONB, Generator::race, PROGRAMS_OF_SETTING);
	}

	/** The program changes a new entity between the other holder and the lock. */
	@Test
	@Tag("slow")
	void entityWithJsonKeepsItsProtectionBesideANewOne() {
		checkSeed(Setting.JSONB, Generator::race, 1799456996470L);
	}

	/** The other holder changes another column, and Hibernate writes the whole row. */
	@Test
	@Tag("slow")
	void callerMayKeepTheDigitsThatAnotherHolderHasCutOff() {
		checkSeed(Setting.JSONB, Generator::race, 1799500230417L);
	}

	@Test
	@Tag("slow")
	void listenerMaySetTheSearchPath() {
		check(Setting.SEARCH_PATH_BY_LISTENER, Generator::ofTenants, PROGRAMS_OF_SETTING);
	}

	@Test
	@Tag("slow")
	void methodMaySetTheSearchPath() {
		check(Setting.SEARCH_PATH_IN_METHOD, Generator::ofTenants, PROGRAMS_OF_SETTING);
	}

	@Test
	@Tag("slow")
	void listenerMayChooseTheTenantOfAPolicy() {
		check(Setting.POLICY_BY_LISTENER, Generator::ofTenants, PROGRAMS_OF_SETTING);
	}

	@Test
	@Tag("slow")
	void methodMayChooseTheTenantOfAPolicy() {
		check(Setting.POLICY_IN_METHOD, Generator::ofTenants, PROGRAMS_OF_SETTING);
	}

	@Test
	@Tag("slow")
	void methodThatSetsTheSearchPathKeepsItsProtection() {
		check(Setting.SEARCH_PATH_IN_METHOD, Generator::raceOfTenant, PROGRAMS_OF_SETTING);
	}

	@Test
	@Tag("slow")
	void methodThatChoosesTheTenantOfAPolicyKeepsItsProtection() {
		check(Setting.POLICY_IN_METHOD, Generator::raceOfTenant, PROGRAMS_OF_SETTING);
	}

	@Test
	@Tag("slow")
	void routedTenantsMayHaveASchemaEach() {
		check(Setting.ROUTED_SCHEMAS, Generator::ofTenants, PROGRAMS_OF_SETTING);
	}

	@Test
	@Tag("slow")
	void routedTenantsMayHaveADatabaseEach() {
		check(Setting.ROUTED_DATABASES, Generator::ofTenants, PROGRAMS_OF_SETTING);
	}

	@Test
	@Tag("slow")
	void replicaBehindARouterUndoesNoWrite() {
		check(Setting.ROUTED_REPLICA, Generator::withReplica, PROGRAMS_OF_SETTING);
	}

	@Test
	@Tag("slow")
	void replicaThatSpringDoesNotKnowUndoesNoWrite() {
		check(Setting.HIDDEN_REPLICA, Generator::withReplica, PROGRAMS_OF_SETTING);
	}

	/**
	 * The replica lacks a new entity that only a {@code mappedBy} collection has linked.
	 */
	@Test
	@Tag("slow")
	void entityThatIsMissingFromAHiddenReplicaIsNotTakenForDeleted() {
		checkSeed(Setting.HIDDEN_REPLICA, Generator::withReplica, 1798790513481L);
	}

	/** The tables outside the tenant's search path have other rows and other types. */
	@Test
	@Tag("slow")
	void changedReadOnlyEntityIsComparedWithTheRowOfItsTenant() {
		checkSeed(Setting.SEARCH_PATH_BY_LISTENER, Generator::ofTenants, 1798849212224L);
	}

	/** With and without the lock, the row of a removed time remains on H2. */
	@Test
	void rowThatHibernateHasFailedToDeleteMayBecomeVisible() {
		checkSeed(Setting.SHARED, Generator::quiet, 1798853947047L);
	}

	/** The refresh loads the child's new parent, from which the method moves it on. */
	@Test
	void refreshThatChangesTheOrderOfEntitiesIsWarnedOf() {
		checkSeed(Setting.SHARED, Generator::race, 1798943770263L);
	}

	/** Hibernate drops the snapshot of a collection when its owner becomes read-only. */
	@Test
	void editedCollectionOfAReadOnlyEntityMayBeWarnedOf() {
		checkSeed(Setting.SHARED, Generator::quiet, 1799210000013L);
	}

	private void checkSeed(Setting setting, BiFunction<Site, Long, Program> generator, long seed) {
		try (Site site = Site.start(setting)) {
			Verdict verdict = Verdict.of(generator.apply(site, seed));
			assertThat(verdict.faults()).as("%s", verdict).isEmpty();
		}
	}

	private void check(Setting setting, BiFunction<Site, Long, Program> generator, int programs) {
		try (Site site = Site.start(setting)) {
			check((seed) -> generator.apply(site, seed), programs);
		}
	}

	private void check(LongFunction<Program> generator, int programs) {
		Map<String, Integer> faulty = new TreeMap<>();
		List<String> reports = new ArrayList<>();
		List<Long> seeds = new ArrayList<>();
		int completed = 0;
		for (long seed = Cases.seed(); seed < Cases.seed() + programs; seed++) {
			Verdict verdict = Verdict.of(generator.apply(seed));
			completed += verdict.completed() ? 1 : 0;
			if (verdict.isFaulty()) {
				seeds.add(seed);
				faulty.merge(verdict.kinds().toString(), 1, Integer::sum);
				if (reports.size() < SHOWN) {
					reports.add("-Dseed=" + seed + " -Dprograms=1\n" + verdict.shrunk());
				}
			}
		}
		assertThat(faulty)
			.withFailMessage(() -> "Of %d programs, so many have each kind of fault: %s%nTheir seeds: %s%n%n%s"
				.formatted(programs, faulty, seeds, String.join("\n", reports)))
			.isEmpty();
		if (programs >= 100) {
			assertThat(completed).as("the programs that run to their end").isGreaterThan(programs / 2);
		}
	}

}
