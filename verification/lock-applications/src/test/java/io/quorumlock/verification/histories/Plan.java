package io.quorumlock.verification.histories;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What happens in a history. Each instance runs in a numbered seat, and an instance that
 * is started in a used seat replaces the former one.
 *
 * @param store the store
 * @param leaseTime the lease time of all instances
 * @param restartGuard the restart guard of all instances
 * @param steps the steps, in their order
 * @param mayStarve whether the history continues although an instance never gets the lock
 */
record Plan(StoreKind store, Duration leaseTime, Duration restartGuard, List<Step> steps, boolean mayStarve) {

	/** Short enough for faults to outlast it, and well above the time of a roll call. */
	private static final Duration SEEDED_LEASE_TIME = Duration.ofSeconds(8);

	private static final int SEATS = 3;

	/** Reads steps such as {@code "START 0, MEASURE, WAIT 500"}, with default times. */
	static Plan of(StoreKind store, String steps) {
		List<Step> parsed = Stream.of(steps.split(",", -1))
			.map((step) -> step.trim().split(" ", -1))
			.map((words) -> new Step(Action.valueOf(words[0]), (words.length > 1) ? Integer.parseInt(words[1]) : 0))
			.toList();
		return new Plan(store, Duration.ofSeconds(30), Duration.ofSeconds(30), parsed, false);
	}

	/**
	 * Draws faults until their waits add up to a length. Every third seed spares the
	 * instances, so that little is left to chance and the comparison is strict.
	 */
	static Plan seeded(StoreKind store, long seed, Duration length) {
		// The first numbers of neighboring seeds are alike
		Random random = new Random(seed * 0x9E3779B97F4A7C15L);
		List<Step> steps = new ArrayList<>();
		IntStream.range(0, SEATS).forEach((seat) -> steps.add(new Step(Action.START, seat)));
		steps.add(new Step(Action.MEASURE, 0));
		List<Action> storeFaults = new ArrayList<>();
		while (waitingMillis(steps) < length.toMillis()) {
			steps.add(new Step(Action.WAIT, random.nextInt(500, 4000)));
			List<Step> afterwards = new ArrayList<>();
			int victims = (seed % 3 == 0) ? 0 : random.nextInt(4);
			if (victims > 0) {
				hitInstance(store, random, steps, afterwards);
			}
			if (victims < 3) {
				if (storeFaults.isEmpty()) {
					storeFaults.addAll(store.faults());
				}
				steps.add(new Step(storeFaults.remove(random.nextInt(storeFaults.size())), random.nextInt(15)));
			}
			steps.add(new Step(Action.WAIT, (random.nextInt(6) == 0) ? 9000 : random.nextInt(100, 2500)));
			steps.add(new Step(Action.HEAL, 0));
			steps.addAll(afterwards);
		}
		steps.add(new Step(Action.WAIT, 3000));
		return new Plan(store, SEEDED_LEASE_TIME, SEEDED_LEASE_TIME, steps, false);
	}

	private static void hitInstance(StoreKind store, Random random, List<Step> steps, List<Step> afterwards) {
		int seat = random.nextInt(SEATS);
		int choice = random.nextInt(store.hasProxies() ? 8 : 5);
		switch (choice) {
			case 0, 1 -> {
				steps.add(new Step((choice == 0) ? Action.KILL : Action.STOP, seat));
				afterwards.add(new Step(Action.START, seat));
			}
			case 2 -> {
				steps.add(new Step(Action.START, SEATS));
				afterwards.add(new Step(random.nextBoolean() ? Action.KILL : Action.STOP, SEATS));
			}
			case 3 -> {
				// One instance is left alone
				for (int other : List.of(seat, (seat + 1) % SEATS)) {
					steps.add(new Step(random.nextBoolean() ? Action.KILL : Action.STOP, other));
					afterwards.add(new Step(Action.START, other));
				}
			}
			case 4 -> steps.add(new Step(Action.PAUSE, seat));
			default -> {
				List<Action> faults = List.copyOf(Action.NETWORK_FAULTS);
				steps.add(new Step(faults.get(random.nextInt(faults.size())), seat));
			}
		}
	}

	private static long waitingMillis(List<Step> steps) {
		return steps.stream().filter((step) -> step.action() == Action.WAIT).mapToLong(Step::number).sum();
	}

	Plan withRestartGuard(Duration guard) {
		return new Plan(this.store, this.leaseTime, guard, this.steps, this.mayStarve);
	}

	/** Returns this plan for a version that is known to starve instances. */
	Plan allowingStarvation() {
		return new Plan(this.store, this.leaseTime, this.restartGuard, this.steps, true);
	}

	/**
	 * One step.
	 *
	 * @param action what it does
	 * @param number the seat, the server, the milliseconds or the grants
	 */
	record Step(Action action, int number) {

		@Override
		public String toString() {
			return this.action + " " + this.number;
		}

	}

}
