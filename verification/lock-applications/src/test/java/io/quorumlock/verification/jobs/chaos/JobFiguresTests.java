package io.quorumlock.verification.jobs.chaos;

import io.quorumlock.verification.jobs.chaos.Fault.Kind;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The figures show what they are there to show.
 */
class JobFiguresTests {

	private static final int TICKS = 20;

	private final Records records = new Records();

	@Test
	void countOneRunForEachTick() {
		runs(1, TICKS);
		assertThat(figures().errors()).isEmpty();
		assertThat(figures()).hasToString("""
				LOCKED_EVERY_SECOND: 20 ticks, 0 errors, longest wait for a run 5 ms
				  20 with one run, 0 made up for by a later one, 0 with several for a reason
				  0 runs were cut short, 0 went on after their lease had ended""");
	}

	@Test
	void seeThatTicksWereMadeUpFor() {
		runs(1, 5);
		run("a", 6000, 6010, 0);
		this.records.addRun(new JobRun(Job.LOCKED_EVERY_SECOND, "a", 6000, 9000, 9005, 9050, 9055).report());
		runs(10, TICKS);
		assertThat(figures().errors()).isEmpty();
		assertThat(figures().toString()).contains("longest wait for a run 3005 ms", "17 with one run, 3 made up for",
				"1 runs were cut short");
	}

	@Test
	void seeLostTicks() {
		runs(1, 5);
		runs(8, TICKS);
		assertThat(figures().errors()).containsExactly("1970-01-01T00:00:06Z was lost",
				"1970-01-01T00:00:07Z was lost");
	}

	@Test
	void seeTickWithTwoRuns() {
		runs(1, TICKS);
		run("b", 7500, 7540, 7550);
		assertThat(figures().errors()).singleElement()
			.asString()
			.startsWith("1970-01-01T00:00:07Z had 2 runs")
			.endsWith("without a reason");
	}

	@Test
	void seeWhyTickHasTwoRuns() {
		runs(1, TICKS);
		run("b", 7500, 7540, 7550);
		this.records.addFault(new Fault(Kind.KILL, "b", 7100, 9000));
		assertThat(figures().errors()).hasSize(1);
		this.records.addFault(new Fault(Kind.KILL, "a", 7100, 9000));
		assertThat(figures().errors()).isEmpty();
		assertThat(figures().repeated()).singleElement().asString().contains("KILL");
	}

	@Test
	void seeRunsThatOverlap() {
		runs(1, TICKS);
		run("b", 7040, 7090, 7095);
		this.records.addFault(new Fault(Kind.PAUSE, "a", 7010, 9000));
		assertThat(figures().errors()).singleElement().asString().endsWith("overlap");
	}

	@Test
	void seeRunThatWentOnAfterItsLeaseHadEnded() {
		runs(1, 4);
		run("a", 5000, 5010, 8500);
		this.records.addRun(new JobRun(Job.LOCKED_EVERY_SECOND, "a", 6000, 8000, 8005, 8050, 8055).report());
		runs(9, TICKS);
		assertThat(figures().errors()).singleElement().asString().endsWith("overlap");
		this.records.addFault(new Fault(Kind.PAUSE, "a", 5020, 8500));
		assertThat(figures().errors()).isEmpty();
		assertThat(figures().toString()).contains("1 went on after");
	}

	private void runs(int first, int last) {
		for (int tick = first; tick <= last; tick++) {
			run("a", tick * 1000 + 5, tick * 1000 + 50, tick * 1000 + 55);
		}
	}

	private void run(String pod, long begunAt, long heldUntil, long endedAt) {
		long tick = begunAt / 1000 * 1000;
		this.records.addRun(new JobRun(Job.LOCKED_EVERY_SECOND, pod, tick, tick, begunAt, heldUntil, endedAt).report());
	}

	private JobFigures figures() {
		return new JobFigures(Job.LOCKED_EVERY_SECOND, this.records, 10, TICKS * 1000 + 1);
	}

}
