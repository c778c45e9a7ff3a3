package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.spring.schedule.stored.RunHistory;

/**
 * What was done to the instances and the store in a random history, and what an operator
 * saw meanwhile. The rules compare this with the work that has really run.
 */
final class Chronicle {

	/** An instance that is left in peace for this long has saved what it has to save. */
	static final Duration TIME_TO_SAVE = Duration.ofSeconds(3);

	/** An instance that is left in peace for this long has looked at each of its jobs. */
	static final Duration TIME_TO_POLL = Duration.ofSeconds(18);

	/** An instance that is left in peace for this long has filled an emptied node. */
	private static final Duration TIME_TO_COPY = Duration.ofSeconds(60);

	/** How far the clock of an instance can be off. */
	final Duration skew;

	private final List<NodeFault> nodeFaults = new ArrayList<>();

	/** The versions of each instance, by the time of its start or of a refresh. */
	private final Map<Instance, NavigableMap<Instant, Version>> versions = new LinkedHashMap<>();

	final List<Trouble> troubles = new ArrayList<>();

	/** The times at which the store lost its data. */
	final List<Instant> crashes = new ArrayList<>();

	/** The times at which the store lost its locks, but kept its saved values. */
	final List<Instant> lossesOfLocks = new ArrayList<>();

	final List<Command> commands = new ArrayList<>();

	final List<Sighting> sightings = new ArrayList<>();

	Chronicle(Duration skew) {
		this.skew = skew;
	}

	/**
	 * Notes the fault of one node. On a quorum, it excuses nothing unless it meets the
	 * fault of another node. jobs.adoc#data-loss: the state "survives as long as a
	 * majority of the servers keep their data".
	 */
	void nodeFails(NodeFault fault, int nodes) {
		if (nodes == 1) {
			this.troubles.add(new Trouble(null, fault.from, fault.to));
		}
		for (NodeFault other : this.nodeFaults.stream().filter((each) -> each.node != fault.node).toList()) {
			boolean overlaps = other.to.isAfter(fault.from);
			if (overlaps) {
				this.troubles.add(new Trouble(null, fault.from, Collections.min(List.of(fault.to, other.to))));
			}
			boolean isUnrepaired = other.losesData && instancesBetween(other.to, fault.from)
				.noneMatch((instance) -> hadPeace(instance, other.to, fault.from, TIME_TO_COPY));
			if (isUnrepaired || (overlaps && fault.losesData)) {
				this.crashes.add(fault.from);
			}
		}
		this.nodeFaults.add(fault);
	}

	void runs(Instance instance, Version version, Instant since) {
		this.versions.computeIfAbsent(instance, (first) -> new TreeMap<>()).put(since, version);
	}

	Version version(Instance instance, Instant time) {
		return this.versions.get(instance).floorEntry(time).getValue();
	}

	Version latestVersion(Instance instance) {
		return version(instance, Instant.MAX);
	}

	Stream<Phase> phases() {
		return this.versions.keySet().stream().flatMap(this::phases);
	}

	private Stream<Phase> phases(Instance instance) {
		NavigableMap<Instant, Version> own = this.versions.get(instance);
		return own.keySet()
			.stream()
			.map((from) -> new Phase(instance, own.get(from), from,
					Objects.requireNonNullElse(own.higherKey(from), instance.endedAt())));
	}

	Stream<Phase> phasesBetween(Instant from, Instant to) {
		return instancesBetween(from, to).flatMap(this::phases)
			.filter((phase) -> !phase.from.isAfter(to) && !phase.to.isBefore(from));
	}

	/**
	 * Returns whether an instance had a span without trouble between two times, and
	 * within a phase.
	 */
	boolean hadPeace(Phase phase, Instant from, Instant to, Duration span) {
		return hadPeace(phase.instance, Collections.max(List.of(from, phase.from)),
				Collections.min(List.of(to, phase.to)), span);
	}

	/**
	 * Returns whether an instance shows the history that another one has saved.
	 * jobs.adoc#changes: "If you go back to a former class and a former schedule after
	 * more than 20 runs, the history lacks the runs in between".
	 */
	boolean sharesHistory(Execution run, Sighting sighting, List<Execution> work) {
		Version seen = version(sighting.instance, sighting.askedAt);
		Instant shared = work.stream()
			.filter((each) -> !each.startedAt().isAfter(sighting.at)
					&& version(each.instance(), each.startedAt()).sharesClassOrSchedule(seen, sighting.job))
			.map(Execution::startedAt)
			.max(Instant::compareTo)
			.orElse(Instant.MAX);
		return !shared.isBefore(run.startedAt()) || entries(sighting.job).stream()
			.filter((entry) -> entry.startedAt().isAfter(shared) && entry.startedAt().isBefore(sighting.at))
			.map((entry) -> List.of(entry.dueAt(), entry.startedAt()))
			.distinct()
			.count() < RunHistory.LENGTH;
	}

	/** Returns whether an instance was stalled or without its store at some time. */
	boolean isTroubled(Instance instance, Instant from, Instant to) {
		return troublesOf(instance).anyMatch((trouble) -> !trouble.from.isAfter(to) && !trouble.to.isBefore(from));
	}

	/** Returns whether an instance had a span without trouble between two times. */
	boolean hadPeace(Instance instance, Instant from, Instant to, Duration span) {
		Instant end = Collections.min(List.of(to, instance.endedAt()));
		return Stream.concat(Stream.of(from, instance.startedAt()), troublesOf(instance).map(Trouble::to))
			.map((start) -> start.plusNanos(1))
			.filter((start) -> start.isAfter(from) && start.isAfter(instance.startedAt()))
			.anyMatch((start) -> !start.plus(span).isAfter(end) && !isTroubled(instance, start, start.plus(span)));
	}

	private Stream<Trouble> troublesOf(Instance instance) {
		return this.troubles.stream().filter((trouble) -> trouble.instance == null || trouble.instance == instance);
	}

	boolean hasCrashed(Instant from, Instant to) {
		return this.crashes.stream().anyMatch((crash) -> !crash.isBefore(from) && !crash.isAfter(to));
	}

	/**
	 * Returns whether the result of some work may never have reached the store, because
	 * its instance died or lost the lease first. Only such work may be repeated.
	 * jobs.adoc#missed: "The run was cut short, because its instance died, was shut down
	 * or lost its lease".
	 */
	boolean isCutShort(Execution execution) {
		Instance instance = execution.instance();
		if (execution.hasLostLease() || !(execution.hasSucceeded() || execution.hasFailed())) {
			return true;
		}
		if (execution.hasFailed() && !instance.stoppingSince().isAfter(execution.endedAt().plusMillis(10))) {
			// The library cannot tell this from a failure that the shutdown has caused
			return true;
		}
		// A leader's permit may be given back before it has been told of the loss
		if (execution.lease().lock().name().startsWith("@role") && instance.revocations()
			.stream()
			.anyMatch((at) -> at.isAfter(execution.endedAt()) && isTroubled(instance, execution.endedAt(), at)
					&& !hadPeace(instance, execution.endedAt(), at, TIME_TO_SAVE))) {
			return true;
		}
		return !instance.isAlive() && !hadPeace(instance, execution.endedAt(), instance.endedAt(), TIME_TO_SAVE)
				&& (instance.wasKilled() || isTroubled(instance, execution.endedAt(), instance.endedAt()));
	}

	/** Returns whether any instance was troubled or has ended between two times. */
	boolean isAnyDisturbed(Instant from, Instant to) {
		return instancesBetween(from, to).anyMatch((instance) -> isTroubled(instance, from, to)
				|| !instance.stoppingSince().isAfter(to) || !instance.endedAt().isAfter(to));
	}

	Stream<Instance> instancesBetween(Instant from, Instant to) {
		return this.versions.keySet()
			.stream()
			.filter((instance) -> !instance.startedAt().isAfter(to) && !instance.endedAt().isBefore(from));
	}

	/** Returns whether all instances between two times had the same cron expression. */
	boolean hasOneSchedule(Instant from, Instant to) {
		return phasesBetween(from, to).map((phase) -> phase.version.cron()).distinct().count() == 1;
	}

	/** Returns whether a time is one of any cron expression that was ever deployed. */
	boolean isScheduled(Instant time) {
		return this.versions.values()
			.stream()
			.flatMap((own) -> own.values().stream())
			.distinct()
			.anyMatch((version) -> version.isDueAt(time));
	}

	/** Returns how often an operator asked for a run between two times. */
	long runsAskedFor(JobKind job, Instant from, Instant to) {
		return commands(job).filter((command) -> command.type == Command.Type.RUN)
			.filter((command) -> !command.askedAt.isBefore(from) && !command.askedAt.isAfter(to))
			.count();
	}

	/**
	 * Returns whether some work may belong to a run that an operator asked for, which can
	 * wait for a busy scheduler, and be repeated if it is cut short. jobs.adoc#steer:
	 * "Runs the job, even if it is paused", and "does not wait for the run".
	 */
	boolean mayBeOperators(JobKind job, Execution execution) {
		return runsAskedFor(job, execution.startedAt().minusSeconds(150), execution.startedAt()) > 0;
	}

	Stream<Command> commands(JobKind job) {
		return this.commands.stream().filter((command) -> command.job == job);
	}

	/** Returns the last pause or resume that was asked for until a time. */
	Optional<Command> lastSwitch(JobKind job, Instant time) {
		return commands(job).filter((command) -> command.type != Command.Type.RUN && !command.askedAt.isAfter(time))
			.reduce((first, second) -> second);
	}

	Stream<Sighting> sightings(JobKind job) {
		return this.sightings.stream().filter((sighting) -> sighting.job == job);
	}

	/**
	 * Returns whether the store has answered for a sighting, as no trouble was near.
	 * jobs.adoc#steer: "An instance that cannot reach the store shows what it has last
	 * seen".
	 */
	boolean isFresh(Sighting sighting) {
		return !isTroubled(sighting.instance, sighting.askedAt.minus(TIME_TO_SAVE), sighting.at);
	}

	/** Returns every entry that was ever seen in the history of a job. */
	List<HistoryEntry> entries(JobKind job) {
		return sightings(job).flatMap((sighting) -> sighting.status.runs().stream()).distinct().toList();
	}

	/**
	 * A span in which an instance, or each one if it is null, could not use the store.
	 */
	record Trouble(Instance instance, Instant from, Instant to) {

	}

	/** A span in which a node was down or did not vote. */
	record NodeFault(int node, Instant from, Instant to, boolean losesData) {
	}

	/** A span in which an instance had one version. A refresh begins the next phase. */
	record Phase(Instance instance, Version version, Instant from, Instant to) {
	}

	/** The status of a job, as an instance has reported it. */
	record Sighting(JobKind job, Instance instance, Instant askedAt, Instant at, JobStatus status) {

	}

	/** What an operator has asked an instance to do. */
	static final class Command {

		final Type type;

		final JobKind job;

		final Instance instance;

		final Instant askedAt;

		Instant confirmedAt = Instant.MAX;

		boolean answered;

		Command(Type type, JobKind job, Instance instance, Instant askedAt) {
			this.type = type;
			this.job = job;
			this.instance = instance;
			this.askedAt = askedAt;
		}

		@Override
		public String toString() {
			return this.type + " of " + this.job.job() + " on " + this.instance + " at "
					+ Deployment.time(this.askedAt);
		}

		enum Type {

			PAUSE, RESUME, RUN

		}

	}

}
