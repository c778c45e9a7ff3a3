package io.quorumlock.simulation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The elections of a history, in which all of its clients are candidates.
 */
final class Elections {

	private final World world;

	private final Plan plan;

	private final Variant variant;

	private final Oracle oracle;

	private final List<List<SimulatedRole>> roles = new ArrayList<>();

	private final Map<SimulatedProcess, SimulatedCandidate> candidates = new LinkedHashMap<>();

	/**
	 * Elections that have not begun; in histories without roles, none.
	 */
	Elections(World world, Plan plan, Variant variant, List<SimulatedInstance> instances, Oracle oracle) {
		this.world = world;
		this.plan = plan;
		this.variant = variant;
		this.oracle = oracle;
		if (!plan.roles()) {
			return;
		}
		int number = 1 + world.random().nextInt(4) / 3;
		for (int i = 0; i < number; i++) {
			this.roles.add(new ArrayList<>());
		}
		instances.forEach(this::candidate);
	}

	private SimulatedCandidate candidate(SimulatedInstance instance) {
		SimulatedProcess process = instance.process();
		List<SimulatedRole> parts = new ArrayList<>();
		for (List<SimulatedRole> role : this.roles) {
			parts.add(new SimulatedRole("role-" + parts.size(), this.world, process, this.oracle,
					this.variant.mailbox(process), role));
		}
		SimulatedCandidate candidate = new SimulatedCandidate(instance, this.variant, parts);
		this.candidates.put(process, candidate);
		process.afterEach(() -> {
			candidate.pollLeader();
			this.oracle.ran(process);
		});
		return candidate;
	}

	/** Lets a client campaign that has started later. */
	void join(SimulatedInstance instance) {
		if (!this.roles.isEmpty()) {
			candidate(instance).campaign();
		}
	}

	/** Ends the campaigns of a client that shuts down, and then runs the next step. */
	void leave(SimulatedProcess process, Runnable next) {
		if (this.roles.isEmpty()) {
			process.run(next);
		}
		else {
			this.candidates.get(process).stop(next);
		}
	}

	void campaign() {
		this.candidates.values().forEach(SimulatedCandidate::campaign);
	}

	/** Called when all faults are healed: no more commands or delays. */
	void settle() {
		this.roles.forEach((role) -> role.forEach(SimulatedRole::settle));
	}

	/**
	 * Some time after all faults are healed, all instances campaign again, and one of
	 * them leads.
	 * @param isFree whether a released role is promised to be free
	 */
	void checkLiveness(long healedAt, boolean isFree) {
		if (this.roles.isEmpty()) {
			return;
		}
		long bound = this.plan.longestInterregnum().toNanos();
		while (this.world.now() < healedAt + bound && !isAlive(healedAt, isFree)) {
			this.world.runFor(100_000_000);
		}
		if (!isAlive(healedAt, isFree)) {
			throw new Violation("E", "For " + this.plan.longestInterregnum()
					+ " after healing, somebody has not campaigned or nobody has led");
		}
	}

	private boolean isAlive(long healedAt, boolean isFree) {
		return this.roles.stream().allMatch((role) -> isAlive(role, healedAt, isFree));
	}

	private boolean isAlive(List<SimulatedRole> role, long healedAt, boolean isFree) {
		List<SimulatedRole> living = role.stream().filter((part) -> part.process().isActive()).toList();
		boolean led = living.stream().anyMatch((part) -> part.openAt() > healedAt);
		boolean campaigning = living.stream().allMatch((part) -> part.activeAt() > healedAt);
		return campaigning && (led || living.isEmpty() || !isFree);
	}

	/** Ends all campaigns, and waits until all roles are released or have expired. */
	void stop() {
		if (!this.roles.isEmpty()) {
			this.candidates.values().forEach((candidate) -> candidate.stop(() -> {
			}));
			this.world.runFor(Plan.LEASE.plus(Campaigning.LONGEST_DRAIN).plusSeconds(1).toNanos());
		}
	}

	/** Checks the invariants at the end of a history. */
	void checkEnd() {
		this.candidates.values().forEach(SimulatedCandidate::checkEnd);
	}

}
