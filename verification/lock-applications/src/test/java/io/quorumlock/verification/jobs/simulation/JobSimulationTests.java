package io.quorumlock.verification.jobs.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the real classes of jobs through random histories. {@code -Djob-histories} sets
 * the number of histories, and {@code -Dseed} the first one.
 */
@OpenEnded
@Tag("gate")
class JobSimulationTests {

	private static final int HISTORIES = Integer.getInteger("job-histories", Cases.count(4, 12));

	private static final int MUTANT_HISTORIES = 40;

	private static final int TRACE_LINES = 100;

	@Test
	void historiesBreakNothing() {
		requireNoFailure(Story::of, HISTORIES);
	}

	@Test
	void historiesOfDynamicJobsBreakNothing() {
		requireNoFailure(Story::ofDynamicJobs, (HISTORIES + 1) / 2);
	}

	private static void requireNoFailure(LongFunction<Story> stories, int histories) {
		List<Failure> failures = LongStream.range(Cases.seed(), Cases.seed() + histories)
			.mapToObj((seed) -> run(stories.apply(seed)))
			.flatMap(Optional::stream)
			.toList();
		if (!failures.isEmpty()) {
			throw new AssertionError(describe(failures, histories), failures.get(0).error());
		}
	}

	@ParameterizedTest(name = "{1}")
	@CsvSource(textBlock = """
			1798372050105, the store loses a pause while the job is disabled everywhere
			1798372050113, the store loses a round that a fast clock has opened early
			1798372050126, an instance dies while it opens a first round that is late
			1798372050170, an operator repeats a run that was cut short long ago
			1798400228162, an operator repeats a run whose saved time the store has lost
			1798441160008, an item goes on to its next step during a pause
			1798441160250, a later round ends while the method of an earlier one is slow
			1798441160267, two instances in a row are cut off while they open a round
			1798444866202, a round that the store has lost is opened again and overtaken
			1798508571295, one item ends two rounds and the later round is reported first
			""")
	@Tag("slow")
	void historyThatOnceFailedBreaksNothing(long seed, String story) {
		assertThat(run(Story.of(seed).upTo(Fault.RENAME)).map(Failure::error)).as(story).isEmpty();
	}

	@ParameterizedTest(name = "{1}")
	@CsvSource(textBlock = """
			1798517873078, a later call hangs after another instance has done the steps of a round
			1798542910220, a role is to be spread while its job runs
			1798564455094, the store loses the round of dead instances before a later round has ended
			1798946197136, the store loses its data while an instance records that a cron is enabled again
			1798946197160, a job gets its former class back while it is disabled
			1799061656048, the schedule of a job changes right after its renaming
			""")
	@Tag("slow")
	void historyWithRefreshesAndFailoversThatOnceFailedBreaksNothing(long seed, String story) {
		assertThat(run(Story.of(seed).upTo(Fault.BLACKOUT)).map(Failure::error)).as(story).isEmpty();
	}

	@ParameterizedTest(name = "{2}")
	@CsvSource(textBlock = """
			1799100000008, true,  a repeat by hand is cut short during a long pause
			1799100000009, true,  an operator runs a job on a clock that is behind
			1799100000102, false, a fast clock opens a round just before the schedule changes
			""")
	@Tag("slow")
	void historyWithAllFaultsThatOnceFailedBreaksNothing(long seed, boolean isDynamic, String story) {
		Story known = isDynamic ? Story.ofDynamicJobs(seed) : Story.of(seed);
		assertThat(run(known.upTo(Fault.SKEW)).map(Failure::error)).as(story).isEmpty();
	}

	@Test
	void seedReproducesItsHistory() {
		Story story = new Story(Cases.seed(), List.of(JobKind.SYNC, JobKind.REPORT),
				List.of(Fault.STALL, Fault.KILL, Fault.OUTAGE), 1);
		assertThat(trace(story)).hasSizeGreaterThan(50).isEqualTo(trace(story));
	}

	@ParameterizedTest
	@EnumSource
	@Tag("slow")
	@Tag("mutant")
	void mutantIsCaught(Mutant mutant) throws Exception {
		AutoCloseable change = mutant.apply();
		try (change) {
			Failure caught = LongStream.range(0, MUTANT_HISTORIES)
				.mapToObj((seed) -> run(mutant.story(seed)))
				.flatMap(Optional::stream)
				.findFirst()
				.orElseThrow(() -> new AssertionError(MUTANT_HISTORIES + " histories have not noticed " + mutant));
			assertThat(caught.error().getMessage()).as(() -> "the violation in " + caught.write())
				.startsWith(mutant.rule());
		}
	}

	private static List<String> trace(Story story) {
		try (RandomHistory history = new RandomHistory(story)) {
			history.run();
			return List.copyOf(history.deployment().trace());
		}
	}

	private static Optional<Failure> run(Story story) {
		try (RandomHistory history = new RandomHistory(story)) {
			try {
				history.run();
				return Optional.empty();
			}
			catch (AssertionError ex) {
				return Optional.of(new Failure(story.seed(), ex, List.copyOf(history.deployment().trace())));
			}
		}
	}

	private static String describe(List<Failure> failures, int histories) {
		StringBuilder text = new StringBuilder(failures.size() + " of " + histories + " histories broke a rule:\n");
		failures.forEach((failure) -> text.append(failure.error().getMessage())
			.append("\n    again: -Djob-histories=1 -Dseed=")
			.append(failure.seed())
			.append("; trace: ")
			.append(failure.write())
			.append('\n'));
		return text.append("What led to the first of these:\n").append(failures.get(0).excerpt()).toString();
	}

	record Failure(long seed, AssertionError error, List<String> trace) {

		Path write() {
			try {
				return Files.write(Path.of("target", "job-simulation-" + this.seed + ".txt"), this.trace);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

		String excerpt() {
			String until = (this.error instanceof Violation violation) ? Deployment.time(violation.at().plusSeconds(5))
					: "24";
			List<String> lines = this.trace.stream().filter((line) -> line.compareTo(until) < 0).toList();
			return String.join("\n", lines.subList(Math.max(0, lines.size() - TRACE_LINES), lines.size()));
		}

	}

}
