package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.LockException;
import io.quorumlock.node.Operation;

/**
 * Starts the instances of a random history, and then does to them what accidents,
 * deployments and operators do.
 */
final class Nemesis {

	private final Deployment deployment;

	private final Chronicle chronicle;

	private final List<JobKind> jobs;

	private final int nodes;

	private final SplittableRandom random;

	private final List<Fault> faults;

	private final List<String> properties;

	private Version version = Version.FIRST;

	/** Strikes the next instance that saves something, where timing matters most. */
	private Consumer<Instance> atNextSave;

	private Runnable atNextWork;

	/** A refresh that such a rollout has overtaken is dropped. */
	private int hastyRollouts;

	private boolean ended;

	Nemesis(Deployment deployment, Chronicle chronicle, List<JobKind> jobs, List<Fault> faults, int nodes) {
		this.deployment = deployment;
		this.chronicle = chronicle;
		this.jobs = jobs;
		this.nodes = nodes;
		this.random = deployment.random().split();
		this.faults = faults;
		this.properties = List.of("lock.lease-time=" + RandomHistory.LEASE_TIME,
				"lock.leader.lease-time=" + RandomHistory.LEASE_TIME,
				"pool-size=" + (this.random.nextBoolean() ? 1 : 3),
				"await-termination-seconds=" + (this.random.nextBoolean() ? 0 : 20));
	}

	void begin() {
		this.deployment.note("faults: " + this.faults);
		this.deployment.store().observe((name, operation) -> {
			Consumer<Instance> strike = this.atNextSave;
			if (strike != null && operation instanceof Operation.SaveValue) {
				this.atNextSave = null;
				alive().filter((instance) -> instance.name().equals(name))
					.forEach((instance) -> soon(Duration.ofMillis(3), () -> strike.accept(instance)));
			}
		});
		for (int i = 2 + this.random.nextInt(2); i > 0; i--) {
			this.deployment.after(between(0, 3), this::start);
		}
		this.deployment.after(between(5, 30), this::strike);
	}

	void workBegins() {
		if (this.atNextWork != null) {
			soon(Duration.ofSeconds(1), this.atNextWork);
			this.atNextWork = null;
		}
	}

	private void soon(Duration latest, Runnable action) {
		this.deployment.after(Duration.ofNanos(this.random.nextLong(latest.toNanos())), () -> {
			if (!this.ended) {
				action.run();
			}
		});
	}

	private void strike() {
		if (this.ended) {
			return;
		}
		Fault fault = any(this.faults);
		Runnable onAny = () -> anyServing().ifPresent((instance) -> cause(fault, instance));
		switch (this.random.nextInt(3)) {
			case 0 -> onAny.run();
			case 1 -> this.atNextWork = onAny;
			default -> this.atNextSave = (instance) -> cause(fault, instance);
		}
		this.deployment.after(between(2, 30), this::strike);
	}

	private void cause(Fault fault, Instance instance) {
		if (!instance.isServing()) {
			return;
		}
		Duration time = this.random.nextBoolean() ? between(0, 4) : between(4, 25);
		SimulatedStore store = this.deployment.store();
		switch (fault) {
			case KILL -> replace(instance, Instance::kill, time);
			case RESTART, SKEW -> replace(instance, Instance::beginToStop, time);
			case ALL_DOWN -> alive().toList().forEach((each) -> replace(each, Instance::kill, between(20, 70)));
			case STALL -> trouble(instance, instance + " stalls", time, instance.process()::stall);
			case CUT_OFF ->
				trouble(instance, instance + " is cut off", time, (span) -> store.cutOff(instance.process(), span));
			case OUTAGE -> trouble(null, "the store is down", time, store::goDown);
			case HANG -> trouble(null, "the store hangs", time, store::hang);
			case NODE -> stopNode(time, false);
			case EMPTY_NODE -> stopNode(time, this.nodes > 1);
			case CRASH -> {
				this.chronicle.crashes.add(this.deployment.now());
				trouble(null, "the store loses its data, and does not vote",
						time.plus(RandomHistory.LEASE_TIME).plusSeconds(1), (span) -> store.crash(time));
			}
			case PAUSE -> toggle(any(this.jobs), instance);
			case RUN -> command(Chronicle.Command.Type.RUN, any(this.jobs), instance);
			case RESCHEDULE -> rollOutUnlessBusy(otherSchedule());
			case RENAME -> rollOutUnlessBusy(this.version.withOtherClasses());
			case REFRESH -> refreshUnlessBusy(otherSchedule());
			case FAILOVER -> loseLocks(time);
			case BLACKOUT -> {
				cause(Fault.ALL_DOWN, instance);
				loseLocks(time);
			}
			case REWRITE -> rewrite(instance);
			case HASTE -> rollOutInHaste(otherSchedule());
		}
	}

	/** Troubles the instances only while the nodes that remain are no majority. */
	private void stopNode(Duration time, boolean losesData) {
		int node = this.random.nextInt(this.nodes);
		Instant now = this.deployment.now();
		Instant end = now.plus(losesData ? time.plus(RandomHistory.LEASE_TIME).plusSeconds(1) : time);
		this.deployment.note("node " + node + (losesData ? " loses its data, and does not vote" : " is down")
				+ " until " + Deployment.time(end));
		this.chronicle.nodeFails(new Chronicle.NodeFault(node, now, end, losesData), this.nodes);
		this.deployment.store().stopNode(node, time);
		if (losesData) {
			this.deployment.store().emptyNode(node);
		}
	}

	private void rewrite(Instance instance) {
		cause(Fault.ALL_DOWN, instance);
		// Those that were shutting down have a successor already
		alive().toList().forEach(Instance::kill);
		this.version = otherSchedule().withOtherClasses();
		this.deployment.note("all new instances have " + this.version);
	}

	/** A trigger cannot be disabled. */
	private Version otherSchedule() {
		Version next = this.version.withOtherSchedule(this.random);
		return this.jobs.stream().anyMatch(JobKind::isDynamic) ? next.enabled() : next;
	}

	private void loseLocks(Duration time) {
		this.chronicle.lossesOfLocks.add(this.deployment.now());
		trouble(null, "the store loses its locks, and does not vote",
				time.plus(RandomHistory.LEASE_TIME).plusSeconds(1), (span) -> this.deployment.store().loseLocks(time));
	}

	private void trouble(Instance instance, String what, Duration time, Consumer<Duration> cause) {
		Instant now = this.deployment.now();
		this.deployment.note(what + " until " + Deployment.time(now.plus(time)));
		this.chronicle.troubles.add(new Chronicle.Trouble(instance, now, now.plus(time)));
		cause.accept(time);
	}

	private void replace(Instance instance, Consumer<Instance> ending, Duration gap) {
		if (instance.isAlive() && !instance.isStopping()) {
			ending.accept(instance);
			this.deployment.after(gap, this::start);
		}
	}

	private void start() {
		List<String> all = new ArrayList<>(List.of(this.version.properties()));
		all.addAll(this.properties);
		if (this.faults.contains(Fault.REFRESH)) {
			all.add(RefreshScope.PROPERTY);
		}
		Instance instance = this.deployment.create(
				this.jobs.stream().<Class<?>>map((job) -> job.type(this.version.renamed())).toList(),
				all.toArray(String[]::new));
		this.chronicle.runs(instance, this.version, instance.startedAt());
		instance.process().start("main", instance::boot);
	}

	/**
	 * Keeps instances that differ in both the class and the schedule from running side by
	 * side. jobs.adoc#changes: "they count as two jobs".
	 */
	private boolean haveAllOneVersion() {
		return alive().allMatch((instance) -> this.chronicle.latestVersion(instance).equals(this.version));
	}

	private void refreshUnlessBusy(Version next) {
		if (haveAllOneVersion()) {
			this.version = next;
			alive().forEach((instance) -> refreshSoon(instance, next));
		}
	}

	private void refreshSoon(Instance instance, Version next) {
		int rollouts = this.hastyRollouts;
		this.deployment.after(between(0, 10), () -> instance.process().start("refresh", () -> {
			if (rollouts != this.hastyRollouts) {
				return;
			}
			if (instance.isServing()) {
				this.chronicle.runs(instance, next, this.deployment.now());
				instance.refresh(next.properties());
			}
			else {
				refreshSoon(instance, next);
			}
		}));
	}

	private void rollOutUnlessBusy(Version next) {
		if (haveAllOneVersion()) {
			rollOut(next);
		}
	}

	private void rollOutInHaste(Version next) {
		if (alive().allMatch((instance) -> this.chronicle.latestVersion(instance).renamed() == next.renamed())) {
			this.hastyRollouts++;
			rollOut(next);
		}
	}

	private void rollOut(Version next) {
		this.deployment.note("rollout of " + next);
		this.version = next;
		alive().toList()
			.forEach((old) -> this.deployment.after(between(1, 40),
					() -> replace(old, Instance::beginToStop, between(0, 3))));
	}

	private void toggle(JobKind job, Instance instance) {
		Chronicle.Command last = this.chronicle.lastSwitch(job, this.deployment.now()).orElse(null);
		// jobs.adoc#steer: "If a pause and a resume overlap, either may win"
		if (last == null || last.answered || !last.instance.isAlive()) {
			boolean paused = last != null && last.type == Chronicle.Command.Type.PAUSE;
			command(paused ? Chronicle.Command.Type.RESUME : Chronicle.Command.Type.PAUSE, job, instance);
		}
	}

	private void command(Chronicle.Command.Type type, JobKind job, Instance instance) {
		// jobs.adoc#steer: "An instance on which the cron expression is disabled neither
		// shows the job nor accepts commands for it"
		if (!this.chronicle.latestVersion(instance).has(job)) {
			return;
		}
		Chronicle.Command command = new Chronicle.Command(type, job, instance, this.deployment.now());
		this.chronicle.commands.add(command);
		this.deployment.note(command.toString());
		instance.process().start("operator", () -> {
			try {
				switch (type) {
					case PAUSE -> instance.jobs().pause(job.job(), null);
					case RESUME -> instance.jobs().resume(job.job());
					case RUN -> instance.jobs().run(job.job());
				}
				command.confirmedAt = this.deployment.now();
			}
			catch (LockException | IllegalStateException ex) {
				this.deployment.note(command + " was refused: " + ex.getMessage());
			}
			catch (IllegalArgumentException ex) {
				// A refresh may have switched the job off since the operator asked
				if (this.chronicle.latestVersion(instance).has(job)) {
					throw ex;
				}
			}
			command.answered = true;
		});
	}

	/** Causes no more faults, and makes sure that the jobs are enabled and resumed. */
	void end() {
		this.deployment.note("no more faults");
		this.ended = true;
		if (this.version.isDisabled()) {
			rollOut(this.version.enabled());
		}
		this.deployment.after(Duration.ofSeconds(75), () -> {
			Instant now = this.deployment.now();
			for (JobKind job : this.jobs) {
				if (this.chronicle.lastSwitch(job, now).isPresent()) {
					command(Chronicle.Command.Type.RESUME, job, anyServing().orElseThrow());
				}
			}
		});
	}

	Optional<Instance> anyServing() {
		List<Instance> serving = alive().filter(Instance::isServing).toList();
		return serving.isEmpty() ? Optional.empty() : Optional.of(any(serving));
	}

	private Stream<Instance> alive() {
		return this.deployment.instances().stream().filter(Instance::isAlive);
	}

	private <T> T any(List<T> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

	private Duration between(int fromSeconds, int toSeconds) {
		return Duration.ofMillis(this.random.nextLong(1000L * fromSeconds, 1000L * toSeconds));
	}

}
