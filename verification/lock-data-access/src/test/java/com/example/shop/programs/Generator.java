package com.example.shop.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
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

	private static final List<Topic> FAVORITES = List.of(Topic.CARTS, Topic.CARTS, Topic.COURSES, Topic.COURSES);

	/**
	 * The topics whose entities Hibernate writes at each flush. The other holder would
	 * wait for ever for a transaction that has only read them.
	 */
	private static final Set<Topic> ALWAYS_DIRTY = Set.of(Topic.PATIENTS, Topic.QUOTES);

	private final Site site;

	private final Choices choose;

	private final Reads reads;

	/** The keys only rise, so that no program takes two locks in both orders. */
	private long lastKey = 1;

	private Generator(Site site, long seed, Predicate<Topic> suitable) {
		// The first numbers of neighboring seeds are alike
		Random random = new Random(new Random(seed).nextLong());
		List<Topic> all = site.setting().topics();
		List<Topic> topics = Stream.concat(all.stream(), FAVORITES.stream().filter(all::contains))
			.filter(suitable)
			.toList();
		this.site = site;
		this.choose = new Choices(random, topics.get(random.nextInt(topics.size())));
		this.reads = new Reads(this.choose);
	}

	private Generator(Site site, Choices choose) {
		this.site = site;
		this.choose = choose;
		this.reads = new Reads(choose);
	}

	/** Returns a program during which nobody else writes. */
	static Program quiet(Site site, long seed) {
		return new Generator(site, seed, (topic) -> true).quiet();
	}

	/**
	 * Returns a program in which another holder commits just before the lock is taken.
	 */
	static Program race(Site site, long seed) {
		// Entities with a version are not refreshed
		return new Generator(site, seed, (topic) -> topic != Topic.SHELVES).race();
	}

	/** Returns a quiet request that works for one tenant, or for two in turn. */
	static Program ofTenants(Site site, long seed) {
		return new Generator(site, seed, (topic) -> true).ofTenants();
	}

	/**
	 * Returns a race within one tenant, in which the locked method looks its entities up
	 * again.
	 */
	static Program raceOfTenant(Site site, long seed) {
		return new Generator(site, new Generator(site, seed, (topic) -> true).choose.ofTenant(0)).raceOfTenant();
	}

	/** Returns a quiet request of which some work goes to a replica. */
	static Program withReplica(Site site, long seed) {
		return new Generator(site, seed, (topic) -> true).withReplica();
	}

	private Program quiet() {
		boolean inTransaction = this.choose.oneIn((this.site.setting() == Setting.SHARED) ? 3 : 2);
		List<Step> steps = new ArrayList<>(List.of(this.reads.at(this.choose.focus())));
		if (this.site.setting() != Setting.SHARED) {
			// Triggers and normalization show only after a write
			steps.addAll(savedChange());
		}
		for (int calls = 1 + this.choose.below(2); calls > 0; calls--) {
			steps.addAll(steps(4, inTransaction, 0));
			steps.add(locked(inTransaction, 1));
		}
		if (this.site.setting() != Setting.SHARED) {
			Slot focus = this.choose.focus();
			steps.add(Values.isMutable(focus.attribute().type()) ? Changes.inPlace(focus, true, this.choose.below(4))
					: changeOfFocus());
		}
		steps.addAll(steps(2, inTransaction, 0));
		steps.add(Lifecycle.flush());
		return new Program(this.site, this.choose.topic(), false, List.of(caller(inTransaction, steps)));
	}

	private Program race() {
		boolean inTransaction = this.choose.oneIn(3) && !ALWAYS_DIRTY.contains(this.choose.topic());
		Changes changes = new Changes(this.choose, true, false);
		List<Step> steps = new ArrayList<>(List.of(this.reads.at(this.choose.focus())));
		steps.addAll(some(3, this.reads::any));
		if (!inTransaction && this.choose.oneIn(2)) {
			steps.add(transaction(Call.TRANSACTION,
					Stream.generate(changes::any).limit(1L + this.choose.below(2)).toList())
				.asNeededByBody());
		}
		List<Step> others = some(2,
				() -> this.choose.oneIn(6) ? Lifecycle.remove(this.choose.slot().owner()) : changes.any());
		others.add(changes.any());
		boolean changesBeforeLock = this.site.setting() != Setting.SHARED && this.choose.oneIn(3);
		Variable owner = this.choose.focus().owner();
		if (changesBeforeLock && owner.isNew() && ALWAYS_DIRTY.contains(this.choose.topic())) {
			// Saving it later would flush the outdated entities without a lock
			steps.add(Step.of("save " + owner, (run) -> run.with(owner, (entity) -> {
			})).asEssential());
		}
		steps.add(Step.block(Program.OTHER_HOLDER, Run::executeElsewhere, others).asEssential());
		if (changesBeforeLock) {
			steps.addAll(changeBeforeLock(owner, inTransaction, others));
		}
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
		return new Program(this.site, this.choose.topic(), true, List.of(caller(inTransaction, steps)));
	}

	/** Returns a change that is flushed, and perhaps a second one that is not. */
	private List<Step> savedChange() {
		Slot focus = this.choose.focus();
		List<Step> steps = new ArrayList<>(
				List.of(changeOfFocus(), Step.of("keep " + focus, (run) -> run.keep(focus)), Lifecycle.flush()));
		steps.addAll(some(1, this::changeOfFocus));
		return steps;
	}

	private Step changeOfFocus() {
		return new Changes(this.choose, false, true).at(this.choose.focus());
	}

	/**
	 * Returns a change of an attribute that the other holder has left alone. Only with
	 * {@code @DynamicUpdate} may it be flushed without undoing the other holder's work.
	 */
	private List<Step> changeBeforeLock(Variable owner, boolean inTransaction, List<Step> others) {
		List<Slot> slots = Attribute.of(owner.type())
			.stream()
			.filter((attribute) -> !attribute.type().isPrimitive())
			.map((attribute) -> new Slot(owner, attribute))
			.filter((slot) -> others.stream()
				.map(Step::text)
				.noneMatch((text) -> text.contains(slot.toString()) || text.contains("(" + owner + ")")))
			.toList();
		if (slots.isEmpty()) {
			return List.of();
		}
		Step change = Changes.overwrite(this.choose.oneOf(slots));
		return (inTransaction && this.choose.topic() == Topic.DRAFTS) ? List.of(change, Lifecycle.flush())
				: List.of(change);
	}

	private Program ofTenants() {
		List<Generator> tenants = List.of(new Generator(this.site, this.choose.ofTenant(0)),
				new Generator(this.site, this.choose.ofTenant(1)));
		boolean alone = !this.site.setting().routesTenants() && this.choose.oneIn(2);
		List<Step> steps = new ArrayList<>();
		for (int turn = 0, turns = 2 + this.choose.below(2); turn < turns; turn++) {
			String tenant = Site.TENANTS.get(alone ? 0 : turn % 2);
			List<Step> work = tenants.get(Site.TENANTS.indexOf(tenant)).turn(turn == 0);
			steps.add(choosing("as tenant " + tenant, tenant, work).asNeededByBody());
		}
		return new Program(this.site, this.choose.topic(), false, List.of(caller(false, steps)));
	}

	/** Nobody deletes, because a policy makes a deleted row look like a hidden one. */
	private Program raceOfTenant() {
		String tenant = Site.TENANTS.get(0);
		Changes changes = new Changes(this.choose, true, false);
		List<Step> before = new ArrayList<>(List.of(this.reads.at(this.choose.focus())));
		before.addAll(some(3, this.reads::any));
		before.addAll(some(1, changes::any));
		List<Step> others = some(2, changes::any);
		others.add(changes.any());
		List<Step> work = new ArrayList<>(List.of(this.reads.wholeTopic().asEssential()));
		work.addAll(some(2, changes::any));
		Step method = transaction(Call.TRANSACTION, work).asEssential();
		Call call = this.choose.oneIn(2) ? Call.TRANSACTION : Call.NO_TRANSACTION;
		List<Step> steps = List.of(transaction(Call.TRANSACTION, before).asEssential(),
				Step.block(Program.OTHER_HOLDER, Run::executeElsewhere, others).asEssential(),
				locked(call, 1, List.of(method)).asEssential());
		return new Program(this.site, this.choose.topic(), true,
				List.of(choosing("as tenant " + tenant, tenant, List.of(caller(false, steps))).asEssential()));
	}

	/**
	 * Returns what a request does for one tenant. It ends with a flush, so that no change
	 * is left for the next tenant.
	 */
	private List<Step> turn(boolean first) {
		List<Step> steps = new ArrayList<>();
		if (first || this.choose.oneIn(2)) {
			steps.add(ownTransaction());
		}
		if (this.site.setting().routesTenants()) {
			// Only a router knows the tenant outside a transaction
			steps.addAll(steps(2, false, 1));
		}
		if (!first) {
			Call call = this.choose.oneIn(2) ? Call.NO_TRANSACTION : call(false);
			steps.add((call == Call.NO_TRANSACTION)
					? locked(call, ++this.lastKey, List.of(ownTransaction(), ownTransaction()))
					: locked(call, ++this.lastKey, steps(3, true, 1)).asNeededByBody());
		}
		steps.add(Lifecycle.flush().asEssential());
		return steps;
	}

	/** Returns a transaction that reads or changes the preferred slot, and does more. */
	private Step ownTransaction() {
		boolean readOnly = this.choose.oneIn(4);
		List<Step> steps = readOnly ? some(2, this.reads::any) : steps(2, true, 1);
		steps.add(0, readOnly ? this.reads.at(this.choose.focus()) : changeOfFocus());
		return transaction(readOnly ? Call.READ_ONLY_TRANSACTION : Call.TRANSACTION, steps).asNeededByBody();
	}

	private Program withReplica() {
		boolean readOnly = this.choose.oneIn(2);
		// The replica is up to date until the program writes
		List<Step> steps = new ArrayList<>(List.of(this.reads.wholeTopic().asEssential(), ownTransaction()));
		steps.addAll(steps(2, false, 0));
		Call call = readOnly ? Call.READ_ONLY_TRANSACTION : Call.NO_TRANSACTION;
		steps.add(locked(call, ++this.lastKey, steps(2, readOnly, 1)));
		steps.addAll(steps(2, false, 0));
		steps.add(ownTransaction());
		String reads = readOnly ? Site.READ_ONLY : Site.NOT_IN_TRANSACTION;
		Step request = choosing("with a replica for " + reads, reads, List.of(caller(false, steps)));
		return new Program(this.site, this.choose.topic(), false, List.of(request.asEssential()));
	}

	private static Step choosing(String text, String choice, List<Step> steps) {
		return Step.block(text, (run, body) -> run.site.with(choice, () -> run.execute(body)), steps);
	}

	private Step caller(boolean inTransaction, List<Step> steps) {
		if (inTransaction) {
			return transaction(Call.TRANSACTION, steps).asEssential();
		}
		return Step.block("request", (run, body) -> run.shop.inRequest(() -> run.execute(body)), steps).asEssential();
	}

	private List<Step> steps(int most, boolean inTransaction, int depth) {
		return some(most, () -> step(inTransaction, depth));
	}

	private Step step(boolean inTransaction, int depth) {
		Changes changes = new Changes(this.choose, false, true);
		if (this.site.setting().hasReplica()) {
			return stepWithReplica(inTransaction, depth, changes);
		}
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

	/**
	 * Has no {@link Lifecycle} steps. A flush could write to the replica, and an entity
	 * that is loaded again would be outdated, which a lock may mend.
	 */
	private Step stepWithReplica(boolean inTransaction, int depth, Changes changes) {
		return switch (this.choose.below((depth < 2) ? 8 : 5)) {
			case 0, 1 -> this.reads.any();
			case 5 -> locked(inTransaction, depth + 1);
			case 6, 7 -> inTransaction ? changes.any() : ownTransaction();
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
		return Step.block("locked " + keys + " with " + call, (run, body) -> {
			run.prices.compareWithRows(run.site);
			run.callLocked(call, keys, () -> run.execute(body));
		}, steps);
	}

	/** Avoids a second persistence context, which would write past the first one. */
	private Call call(boolean inTransaction) {
		Call call = this.choose.oneOf(CALLS);
		return (inTransaction && call == Call.NEW_TRANSACTION) ? Call.TRANSACTION : call;
	}

	private static Step transaction(Call call, List<Step> steps) {
		return Step.block(call.toString(), (run, body) -> run.call(call, () -> run.execute(body)), steps);
	}

	private List<Step> some(int most, Supplier<Step> step) {
		return Stream.generate(step)
			.limit(this.choose.below(most + 1))
			.collect(Collectors.toCollection(ArrayList::new));
	}

}
