package com.example.shop.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.example.shop.Call;
import com.example.shop.Topic;

/** Generates the program of one seed. */
final class Generator {

	private static final List<Call> CALLS = List.of(Call.TRANSACTION, Call.TRANSACTION, Call.TRANSACTION,
			Call.TRANSACTION, Call.NO_TRANSACTION, Call.NO_TRANSACTION, Call.READ_ONLY_TRANSACTION,
			Call.NEW_TRANSACTION);

	private final Choices choose;

	private final Reads reads;

	/** The keys only rise, so that no program takes two locks in both orders. */
	private long lastKey = 1;

	private Generator(long seed, Predicate<Topic> suitable) {
		// The first numbers of neighboring seeds are alike
		Random random = new Random(new Random(seed).nextLong());
		List<Topic> topics = Stream
			.concat(Stream.of(Topic.values()), Stream.of(Topic.CARTS, Topic.CARTS, Topic.COURSES, Topic.COURSES))
			.filter((topic) -> !topic.entities().isEmpty())
			.filter(suitable)
			.toList();
		this.choose = new Choices(random, topics.get(random.nextInt(topics.size())));
		this.reads = new Reads(this.choose);
	}

	/** Returns a program during which nobody else writes. */
	static Program quiet(long seed) {
		return new Generator(seed, (topic) -> true).quiet();
	}

	/**
	 * Returns a program in which another holder commits just before the lock is taken.
	 */
	static Program race(long seed) {
		// Entities with a version are not refreshed
		return new Generator(seed, (topic) -> topic != Topic.SHELVES).race();
	}

	private Program quiet() {
		boolean inTransaction = this.choose.oneIn(3);
		List<Step> steps = new ArrayList<>(List.of(this.reads.at(this.choose.focus())));
		for (int calls = 1 + this.choose.below(2); calls > 0; calls--) {
			steps.addAll(steps(4, inTransaction, 0));
			steps.add(locked(inTransaction, 1));
		}
		steps.addAll(steps(2, inTransaction, 0));
		steps.add(Lifecycle.flush());
		return new Program(this.choose.topic(), false, List.of(caller(inTransaction, steps)));
	}

	private Program race() {
		boolean inTransaction = this.choose.oneIn(3);
		Changes changes = new Changes(this.choose, true, false);
		List<Step> steps = new ArrayList<>(List.of(this.reads.at(this.choose.focus())));
		steps.addAll(some(3, this.reads::any));
		if (!inTransaction && this.choose.oneIn(2)) {
			steps.add(transaction(Call.TRANSACTION,
					Stream.generate(changes::any).limit(1L + this.choose.below(2)).toList()));
		}
		List<Step> others = some(2,
				() -> this.choose.oneIn(6) ? Lifecycle.remove(this.choose.slot().owner()) : changes.any());
		others.add(changes.any());
		steps.add(new Step(Program.OTHER_HOLDER, Run::executeElsewhere, others, true));
		List<Step> work = some(2, () -> Reads.value(this.choose.slot(), false));
		work.add(Reads.value(this.choose.focus(), false));
		if (!this.choose.oneIn(3)) {
			// What a change does to a collection depends on whether it is loaded yet
			work.add(this.reads.wholeTopic().asEssential());
			work.addAll(some(2, changes::any));
			// A collection that was kept may be outdated, but must not lose an addition
			work.add(new Changes(this.choose, true, true).any());
		}
		steps.add(locked(call(inTransaction), 1, work).asEssential());
		return new Program(this.choose.topic(), true, List.of(caller(inTransaction, steps)));
	}

	private Step caller(boolean inTransaction, List<Step> steps) {
		if (inTransaction) {
			return transaction(Call.TRANSACTION, steps).asEssential();
		}
		return new Step("request", (run, body) -> run.shop.inRequest(() -> run.execute(body)), steps, true);
	}

	private List<Step> steps(int most, boolean inTransaction, int depth) {
		return some(most, () -> step(inTransaction, depth));
	}

	private Step step(boolean inTransaction, int depth) {
		Changes changes = new Changes(this.choose, false, true);
		return switch (this.choose.below((depth < 2) ? 14 : 10)) {
			case 0, 1, 2 -> this.reads.any();
			case 3, 4 -> new Lifecycle(this.choose).any();
			case 10 -> locked(inTransaction, depth + 1);
			case 11, 12, 13 -> inTransaction ? Lifecycle.flush()
					: transaction(this.choose.oneIn(8) ? Call.READ_ONLY_TRANSACTION : Call.TRANSACTION,
							Stream.concat(Stream.of(changes.any()), steps(2, true, depth + 1).stream()).toList());
			default -> changes.any();
		};
	}

	private Step locked(boolean inTransaction, int depth) {
		Call call = call(inTransaction);
		long key = this.choose.oneIn(4) ? this.lastKey : ++this.lastKey;
		return locked(call, key, steps(3, inTransaction || call != Call.NO_TRANSACTION, depth));
	}

	private static Step locked(Call call, long key, List<Step> steps) {
		List<Long> keys = List.of(key);
		return new Step("locked " + keys + " with " + call, (run, body) -> {
			run.prices.compareWithRows(run.shop);
			run.shop.callLocked(call, keys, () -> run.execute(body));
		}, steps, false);
	}

	/** Avoids a second persistence context, which would write past the first one. */
	private Call call(boolean inTransaction) {
		Call call = this.choose.oneOf(CALLS);
		return (inTransaction && call == Call.NEW_TRANSACTION) ? Call.TRANSACTION : call;
	}

	private static Step transaction(Call call, List<Step> steps) {
		return new Step(call.toString(), (run, body) -> run.shop.call(call, () -> run.execute(body)), steps, false);
	}

	private List<Step> some(int most, Supplier<Step> step) {
		return Stream.generate(step)
			.limit(this.choose.below(most + 1))
			.collect(Collectors.toCollection(ArrayList::new));
	}

}
