package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import io.quorumlock.node.MembershipView;
import io.quorumlock.quorum.rollcall.RollCall;
import io.quorumlock.quorum.rollcall.RollCallAccess;
import io.quorumlock.quorum.settings.QuorumSettings;

/**
 * One history about the roll call. Instances join, leave, die and are cut off, while the
 * nodes lose their data again and again. The steps come in bursts, because the roll call
 * is most fragile while the instances have not yet heard of each other.
 * <p>
 * Beside the invariants of the {@link Oracle}, it checks the one on which the safety of
 * the roll call rests (R1), and that a healthy fleet does end a quarantine early (R2).
 */
final class RollCallHistory {

	private static final long MILLI = 1_000_000;

	private final Plan plan;

	private final RollCallHistories variant;

	private final World world;

	private final SplittableRandom random;

	private final List<SimulatedHost> hosts = new ArrayList<>();

	private final List<Attendant> instances = new ArrayList<>();

	private final List<LegacyRollCallInstance> lifters = new ArrayList<>();

	private final Oracle oracle;

	private final SimulatedReadersAndWriters readersAndWriters;

	private final List<Fault> faults;

	private int started;

	RollCallHistory(Plan plan, RollCallHistories variant, Trace trace) {
		this.plan = plan;
		this.variant = variant;
		this.world = new World(plan.seed(), trace);
		this.random = this.world.random().split();
		for (int i = 0; i < plan.nodes(); i++) {
			SimulatedNode node = variant.node(i, clock(2000));
			node.letVote();
			this.hosts.add(new SimulatedHost(node));
		}
		this.oracle = new Oracle(this.world, this.hosts, QuorumSettings.majority(plan.nodes()), plan, null);
		this.readersAndWriters = new SimulatedReadersAndWriters(variant.readWriteLoad(plan), this.world,
				new ReadWriteOracle(this.world, plan, this.oracle));
		this.faults = plan.faults().stream().sorted().toList();
	}

	History.Result run() {
		this.world.beforeEach(this.oracle::timePassed);
		if (this.variant.version04(this.plan) == RollCallHistories.Version04.EARLY_ENDS) {
			this.hosts.forEach((host) -> this.lifters.add(new LegacyRollCallInstance(this.world, host)));
		}
		join();
		for (int i = 0; i < this.plan.strikes(); i++) {
			this.world.runFor(anyTime());
			this.instances.removeIf((instance) -> instance.process().isDead());
			List<Attendant> active = this.instances.stream().filter(Attendant::isActive).toList();
			if (active.isEmpty() || (active.size() < this.plan.clients() && this.random.nextInt(3) == 0)) {
				join();
			}
			else if (active.size() <= this.plan.clients() && this.random.nextInt(10) == 0) {
				// As when a whole zone fails, and an instance is started elsewhere
				Fault fault = any(this.faults);
				SimulatedHost host = any(this.hosts);
				active.forEach((instance) -> strike(fault, instance, host));
				join();
			}
			else {
				strike(any(this.faults), any(active), any(this.hosts));
			}
			this.oracle.changed();
		}
		this.world.runFor(600 * MILLI);
		// This check takes several times as long as the rest of a history
		if (this.plan.seed() % 20 == 0) {
			requireEarlyEnd();
		}
		return new History.Result(this.world.scheduled(), this.oracle.acquisitions(), this.oracle.handOvers(),
				this.oracle.losses(), this.oracle.staleWritesRefused(), this.oracle.minSlack(), earlyEnds());
	}

	private void join() {
		// Without that fault, the clocks differ by less than the guard
		long apartMicros = this.plan.has(Fault.SKEW) ? 300_000_000
				: this.plan.has(Fault.SHORT_GUARDS) ? 400_000 : 1_500_000;
		SimulatedProcess process = new SimulatedProcess("client-" + this.started++, this.world, clock(apartMicros));
		boolean isShort = this.plan.has(Fault.SHORT_GUARDS) && this.random.nextBoolean();
		Duration guard = isShort ? Plan.LEASE.dividedBy(3) : Plan.LEASE;
		Participation part = this.variant.participation(this.plan, this.random);
		this.world.note(() -> "%s joins: %s, with a guard of %s".formatted(process, part, guard));
		Attendant instance = new Attendant(this.world, process, this.hosts, this.variant, this.plan, part, guard);
		process.afterEach(() -> {
			this.oracle.ran(process);
			requireCompleteViews();
		});
		this.instances.add(instance);
		instance.work(this.oracle);
		this.readersAndWriters.work(process, instance.engine());
		if (this.random.nextInt(3) == 0) {
			// A fault right at the start
			this.world.runFor(this.random.nextLong(20 * MILLI));
			strike(any(this.faults), this.random.nextBoolean() ? instance : any(this.instances), any(this.hosts));
		}
	}

	private void strike(Fault fault, Attendant instance, SimulatedHost host) {
		int node = this.hosts.indexOf(host);
		this.world.note(() -> "%s strikes %s or node-%d".formatted(fault, instance.process(), node));
		switch (fault) {
			case FLUSH -> loseAll(host, host.node()::wipe);
			case TABLE_EMPTIED ->
				this.oracle.loseData(host.node(), () -> host.node().emptyTable(this.random.nextBoolean()));
			case NODE_DATA_LOSS, NODE_CRASH -> {
				host.crash();
				later((fault == Fault.NODE_CRASH) ? () -> restart(host, () -> host.restart(true))
						: () -> loseAll(host, () -> host.restart(false)));
			}
			case TAIL_LOST, OLDER_DATA -> {
				Runnable data = (fault == Fault.TAIL_LOST) ? host.node().snapshot() : host.node().replica();
				later(() -> restart(host, () -> this.oracle.loseData(host.node(), () -> host.restart(data))));
			}
			case NODE_STOP -> {
				host.stop();
				later(host::go);
			}
			default -> later(instance.suffer(fault, node, anyTime()));
		}
	}

	private void restart(SimulatedHost host, Runnable restart) {
		this.oracle.conditions().restarts(host);
		restart.run();
	}

	private void loseAll(SimulatedHost host, Runnable loss) {
		this.oracle.conditions().empties(host);
		this.oracle.loseData(host.node(), loss);
	}

	/** A view that could end a quarantine must have everybody who relies on it. */
	private void requireCompleteViews() {
		if (!this.oracle.conditions().isExclusive()) {
			// The node may have forgotten the longest guard
			return;
		}
		for (int node = 0; node < this.hosts.size(); node++) {
			if (!this.lifters.isEmpty() && this.lifters.get(node).hasGoodList()) {
				requireMembers(node, null);
			}
			for (Attendant instance : this.instances) {
				MembershipView view = goodView(instance, node);
				if (view != MembershipView.NONE && holders(view, node) >= view.members()) {
					requireMembers(node, view);
				}
			}
		}
	}

	private int holders(MembershipView view, int node) {
		int holders = 0;
		for (Attendant instance : this.instances) {
			holders += goodView(instance, node).equals(view) ? 1 : 0;
		}
		return holders;
	}

	/** Checks a view, or a list of version 0.4 if the view is {@code null}. */
	private void requireMembers(int node, MembershipView view) {
		for (Attendant instance : this.instances) {
			boolean isMissing = !goodView(instance, node).equals(view) || holders(view, node) > view.members();
			if (isMissing && !instance.process().isDead() && reliesOnViews(instance, node)) {
				throw new Violation("R1", "%s could end the quarantine of node-%d without %s"
					.formatted((view != null) ? view : "Version 0.4", node, instance.process()));
			}
		}
	}

	/**
	 * A newcomer does not rely on views, because its votes count only for the short time
	 * (guarantees.adoc#newcomers). With several nodes, a lease may last longer through
	 * the votes of other nodes, and the {@link Oracle} checks its deadline.
	 */
	private boolean reliesOnViews(Attendant instance, int node) {
		RollCall called = instance.engine().rollCall();
		return (instance.isActive() && RollCallAccess.isKnown(called, node))
				|| (this.hosts.size() == 1 && instance.holdsLongerThan(called.shortNanos()));
	}

	private static MembershipView goodView(Attendant instance, int node) {
		return instance.isActive() ? RollCallAccess.goodView(instance.engine().rollCall(), node) : MembershipView.NONE;
	}

	/**
	 * When all faults are over and two or more instances of the roll call are left, a
	 * restarted node votes again soon after the short time.
	 */
	private void requireEarlyEnd() {
		// guarantees.adoc#roll-call: the roll call cannot help beside an instance that
		// does not take part, shortly after a kill, or if only one instance is left
		this.instances.stream().filter((each) -> !each.takesPart()).forEach((each) -> each.process().kill());
		this.lifters.forEach(LegacyRollCallInstance::stop);
		this.world.runFor(Plan.LEASE.multipliedBy(6).toNanos());
		if (this.instances.stream().filter(Attendant::isActive).count() < 2) {
			return;
		}
		SimulatedHost host = any(this.hosts);
		this.world.note(() -> "a node is restarted, and its quarantine must end early");
		loseAll(host, () -> host.restart(false));
		this.oracle.changed();
		this.world.runFor(500 * MILLI);
		if (!host.node().votes()) {
			throw new Violation("R2", "All instances are well, but no roll call has ended the quarantine");
		}
	}

	private long earlyEnds() {
		return this.hosts.stream().mapToLong((host) -> host.node().view.earlyEnds).sum();
	}

	private void later(Runnable end) {
		this.world.schedule(anyTime(), () -> {
			end.run();
			this.oracle.changed();
		});
	}

	/** Returns a time of the order of a round trip, of the short time, or of a lease. */
	private long anyTime() {
		int kind = this.random.nextInt(10);
		return this.random.nextLong(((kind < 3) ? 10 : (kind < 8) ? 600 : 4000) * MILLI);
	}

	private SimulatedClock clock(long apartMicros) {
		double rate = 1 + (this.plan.has(Fault.DRIFT) ? this.random.nextDouble(-0.0049, 0.0049) : 0);
		return new SimulatedClock(this.world, rate, this.random.nextLong(-apartMicros, apartMicros));
	}

	private <T> T any(List<T> list) {
		return list.get(this.random.nextInt(list.size()));
	}

}
