package io.quorumlock.verification.jobs.simulation;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The rules that a pause stops a job, and that the latest command wins. */
final class PauseRules {

	private final JobKind job;

	private final List<Execution> work;

	private final Chronicle chronicle;

	PauseRules(JobKind job, List<Execution> work, Chronicle chronicle) {
		this.job = job;
		this.work = work;
		this.chronicle = chronicle;
	}

	void check() {
		for (Execution execution : this.work) {
			// jobs.adoc#steer: "A run that has already begun continues"
			boolean begins = execution.what().equals(this.job.job())
					|| (this.job.steps().contains(execution.what()) && !continuesItem(execution));
			bindingCommand(execution.instance(), execution.startedAt(), execution.startedAt())
				.filter((command) -> begins && command.type == Chronicle.Command.Type.PAUSE)
				.ifPresent((pause) -> Violation.unless(this.chronicle.mayBeOperators(this.job, execution),
						execution.startedAt(), "Pause: %s begins after the %s", execution, pause));
		}
		this.chronicle.sightings(this.job).filter(this.chronicle::isFresh).forEach(this::requireShown);
	}

	/** Returns whether a step follows another one under the same lease of their item. */
	private boolean continuesItem(Execution step) {
		return this.work.stream()
			.anyMatch((other) -> other.lease() == step.lease() && other.startedAt().isBefore(step.startedAt()));
	}

	private void requireShown(Chronicle.Sighting sighting) {
		bindingCommand(sighting.instance(), sighting.askedAt(), sighting.at()).ifPresent((command) -> Violation.unless(
				(sighting.status().paused() != null) == (command.type == Chronicle.Command.Type.PAUSE), sighting.at(),
				"Pause: %s shows %s at %s, after the %s", sighting.instance(), sighting.status().state(), sighting.at(),
				command));
	}

	/**
	 * Returns the command that an instance has to obey during a span, if any.
	 * jobs.adoc#steer: an instance obeys "once it has reached the store for three
	 * seconds".
	 */
	private Optional<Chronicle.Command> bindingCommand(Instance instance, Instant from, Instant to) {
		return this.chronicle.lastSwitch(this.job, to)
			.filter((command) -> command.confirmedAt.isBefore(from))
			.filter((command) -> instance.startedAt().isAfter(command.confirmedAt)
					|| this.chronicle.hadPeace(instance, command.confirmedAt, from, Chronicle.TIME_TO_SAVE))
			.filter((command) -> isRemembered(command, instance, from, to));
	}

	/**
	 * After the store has lost its data, a command binds an instance that knew it, and
	 * all others once such an instance has had time to restore it. jobs.adoc#data-loss:
	 * "A pause survives only if a running instance has seen it".
	 */
	private boolean isRemembered(Chronicle.Command command, Instance instance, Instant from, Instant to) {
		List<Instant> crashes = this.chronicle.crashes.stream()
			.filter((crash) -> !crash.isBefore(command.askedAt) && !crash.isAfter(to))
			.toList();
		if (crashes.isEmpty()) {
			return true;
		}
		Instant lastCrash = crashes.get(crashes.size() - 1);
		return this.chronicle.instancesBetween(lastCrash, to)
			.filter((other) -> other == command.instance || hasRead(other, command, crashes.get(0)))
			.anyMatch((other) -> other == instance
					|| this.chronicle.hadPeace(other, lastCrash, Collections.min(List.of(from, other.stoppingSince())),
							Chronicle.TIME_TO_POLL.plus(Chronicle.TIME_TO_SAVE)));
	}

	/** An instance on which the job is disabled need not read its commands. */
	private boolean hasRead(Instance instance, Chronicle.Command command, Instant until) {
		return this.chronicle.phases()
			.filter((phase) -> phase.instance() == instance && phase.version().has(this.job))
			.anyMatch((phase) -> this.chronicle.hadPeace(phase, command.confirmedAt, until, Chronicle.TIME_TO_POLL));
	}

}
