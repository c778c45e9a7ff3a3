package com.example.shop.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.example.shop.Outcome;

import org.springframework.util.StringUtils;

/**
 * The result of comparing a program with and without its locks.
 *
 * @param faults what the locks have changed, each beginning with its kind
 * @param completed whether the program has run to its end without the locks
 */
record Verdict(Program program, List<String> faults, boolean completed) {

	/** How often a program runs before a difference counts as a fault. */
	private static final int RUNS = 10;

	static Verdict of(Program program) {
		return of(program, RUNS);
	}

	/**
	 * Runs a program until an outcome with the locks is like one without them. A set of
	 * entities without an equals method has another order in each run, and the outcome of
	 * a few programs depends on that order.
	 */
	private static Verdict of(Program program, int runs) {
		List<Outcome> without = new ArrayList<>();
		List<Outcome> with = new ArrayList<>();
		for (int run = 0; run < runs; run++) {
			without.add(new Run(program, false, Prices.ignored()).toEnd());
			with.add(new Run(program, true, Prices.ignored()).toEnd());
			for (Outcome actual : with) {
				if (without.stream().anyMatch((expected) -> isAlike(program, actual, expected))) {
					return judge(program, actual, List.of(), actual.failure() == null);
				}
			}
		}
		return judge(program, with.get(0), with.get(0).differencesFrom(without.get(0)),
				without.get(0).failure() == null);
	}

	/**
	 * A race is compared with a fresh persistence context, which loads the entities in
	 * another order. After the same values, only one of the two may therefore
	 * {@linkplain Outcome#hasFailedAtUniqueUpdate fail at a unique key}.
	 */
	private static boolean isAlike(Program program, Outcome actual, Outcome expected) {
		boolean differsInOrder = (actual.hasFailedAtUniqueUpdate() && expected.failure() == null)
				|| (expected.hasFailedAtUniqueUpdate() && actual.failure() == null);
		return actual.differencesFrom(expected).isEmpty()
				|| (program.race() && differsInOrder && actual.seen().equals(expected.seen()));
	}

	private static Verdict judge(Program program, Outcome actual, List<String> differences, boolean completed) {
		List<String> warnings = actual.warnings().stream().map((warning) -> "warning: " + warning).toList();
		List<String> faults = new ArrayList<>();
		if (!differences.isEmpty() || !warnings.isEmpty()) {
			Prices prices = Prices.watched();
			new Run(program, true, prices).toEnd();
			boolean mayWarn = mayWarn(program, actual, prices);
			boolean mayDiffer = program.race()
					? (actual.isRefused() || (mayWarn && warnings.stream().anyMatch(Verdict::excusesDifference))
							|| differsThroughOwnWork(program, differences)
							|| differsThroughWarnedOrder(program, differences))
					: (prices.allowDifference() || isRefusedAfterReplica(program));
			faults.addAll(mayDiffer ? List.of() : differences);
			faults.addAll(mayWarn ? List.of() : warnings.stream().filter((each) -> !prices.allow(each)).toList());
			faults.removeIf((each) -> isStatedLimit(program.site().setting(), each)
					|| (prices.allowWarning() && each.contains("Account.postings differs from its rows")));
		}
		return new Verdict(program, faults, completed);
	}

	/**
	 * A policy hides the row of another tenant just as it hides a deleted one, which is
	 * warned of. So is a replica to which the application has once written. A replica
	 * that nothing reveals can show old values, but they must never be written.
	 */
	private static boolean isStatedLimit(Setting setting, String fault) {
		return switch (setting) {
			case POLICY_BY_LISTENER, ROUTED_REPLICA -> fault.contains("was not refreshed. It comes from another");
			case HIDDEN_REPLICA -> fault.startsWith("values:") || fault.startsWith("warning:");
			default -> false;
		};
	}

	private static boolean mayWarn(Program program, Outcome actual, Prices prices) {
		return switch (program.site().setting()) {
			case SHARED -> prices.allowWarning() || (program.race() && hasUnrefreshableData(actual));
			case CALLBACKS -> (prices.allowWarningOfCallbacks() && warnsOnlyOf("@PostLoad", actual))
					|| (program.race() && prices.hasSavedEntity() && warnsOnlyOf("Patient has a change", actual));
			case SEARCH_PATH_IN_METHOD, POLICY_IN_METHOD -> true;
			default -> prices.allowWarning() && warnsOnlyOf("Account.postings", actual);
		};
	}

	/** The warnings of callbacks and of tenants come with a refusal or with a refresh. */
	private static boolean excusesDifference(String warning) {
		return Stream.of("@PostLoad", "tenant").noneMatch(warning::contains);
	}

	private static boolean warnsOnlyOf(String subject, Outcome outcome) {
		return outcome.warnings().stream().allMatch((warning) -> warning.contains(subject));
	}

	/**
	 * Returns whether a program with a replica was refused, and has until then written
	 * the same rows as without the locks.
	 */
	private static boolean isRefusedAfterReplica(Program program) {
		if (!program.site().setting().hasReplica()) {
			return false;
		}
		Run locked = new Run(program, true, Prices.ignored());
		Outcome actual = locked.toEnd();
		return actual.isRefusedOptimistically()
				&& actual.rows().equals(new Run(program, false, Prices.ignored()).asFarAs(locked).rows());
	}

	/**
	 * Returns whether the warnings are about data that need not be refreshed: a
	 * collection that is an array or has property access, a LOB outside a transaction, or
	 * a reference to a customer whom the other holder has hidden.
	 */
	private static boolean hasUnrefreshableData(Outcome outcome) {
		return outcome.rows().stream().anyMatch((row) -> row.toLowerCase(Locale.ROOT).contains("gone=t"))
				|| outcome.warnings()
					.stream()
					.anyMatch((warning) -> Stream.of("Ranking.names", "Vendor.regions", "Vendor.articles", "LOB")
						.anyMatch(warning::contains));
	}

	/**
	 * Returns whether the caller's own changes already set its persistence context apart
	 * from a fresh one, as a rounded value does. A lock must keep such differences.
	 */
	private static boolean differsThroughOwnWork(Program race, List<String> differences) {
		Outcome fresh = new Run(race.alone(), false, Prices.ignored()).toEnd();
		Outcome kept = new Run(race.alone(), true, Prices.ignored()).toEnd();
		if (race.site().setting() != Setting.SHARED
				&& differences.stream().anyMatch((each) -> each.startsWith("rows:") && !keepsLongNumber(each))) {
			// Most JSON values differ from those that are loaded, but their rows do not
			return !kept.rows().equals(fresh.rows());
		}
		return !kept.differencesFrom(fresh).isEmpty();
	}

	/**
	 * Returns whether the rows differ only in that the lock has kept the digits of a long
	 * number. The other holder cuts them off when Hibernate writes back the JSON that it
	 * has loaded. Both rows load as the same value, so the caller keeps its own.
	 */
	private static boolean keepsLongNumber(String difference) {
		String exact = Values.LONG_NUMBER.toString();
		String rounded = Double.toString(Values.LONG_NUMBER.doubleValue());
		String[] rows = difference.substring("rows: ".length()).split(" instead of ");
		return rows[0].replace(exact, rounded).equals(rows[1].replace(exact, rounded))
				&& StringUtils.countOccurrencesOf(rows[0], exact) > StringUtils.countOccurrencesOf(rows[1], exact);
	}

	/**
	 * Returns whether the refresh has warned of a change, and the order of the entities
	 * alone explains the other rows. The refresh loads the new target of a reference
	 * earlier than a fresh persistence context does. That order decides whether Hibernate
	 * deletes a child that moves between two collections with orphan removal.
	 */
	private static boolean differsThroughWarnedOrder(Program race, List<String> differences) {
		if (differences.size() != 1 || !differences.get(0).startsWith("rows:")) {
			return false;
		}
		Run locked = new Run(race, true, Prices.ignored());
		Outcome actual = locked.toEnd();
		return !race.site().shop().changeWarnings().isEmpty()
				&& actual.differencesFrom(new Run(race, false, Prices.ignored()).withEntitiesOf(locked)).isEmpty();
	}

	boolean isFaulty() {
		return !this.faults.isEmpty();
	}

	/** Returns the kinds of the faults, such as {@code [rows, warning]}. */
	List<String> kinds() {
		return this.faults.stream().map((fault) -> fault.substring(0, fault.indexOf(':'))).distinct().toList();
	}

	/** Leaves out steps for as long as the first kind of fault remains. */
	Verdict shrunk() {
		for (Program shorter : this.program.shorter()) {
			if (of(shorter, 1).kinds().contains(kinds().get(0))) {
				Verdict verdict = of(shorter);
				if (verdict.isFaulty()) {
					return verdict.shrunk();
				}
			}
		}
		return this;
	}

	@Override
	public String toString() {
		return this.program + this.faults.stream().map((fault) -> "  " + fault + "\n").collect(Collectors.joining());
	}

}
