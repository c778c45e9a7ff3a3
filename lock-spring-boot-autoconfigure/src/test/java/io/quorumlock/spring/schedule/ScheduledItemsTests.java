package io.quorumlock.spring.schedule;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for jobs that pass items to {@link Jobs#forEach}, for several instances on a real
 * Redis.
 */
class ScheduledItemsTests extends AbstractJobTests {

	private static final Instant DUE = Instant.parse("2020-01-01T00:00:00Z");

	@Test
	void eachItemRunsOnceForAllInstances() {
		this.log.items = IntStream.range(0, 30).mapToObj(Integer::toString).toList();
		JobInstance one = this.instances.start(SampleJobs.Tenants.class);
		JobInstance two = this.instances.start(SampleJobs.Tenants.class);
		one.tick();
		two.tick();
		Instant due = two.awaitOutcome("sync", PastRun.Outcome.SUCCEEDED).dueAt();
		BackgroundCalls.awaitEnd(two.runs());
		assertThat(this.log.items)
			.allSatisfy((item) -> assertThat(this.log.of(item)).extracting((entry) -> entry.run().dueAt())
				.containsExactly(due));
	}

	@Test
	void otherInstanceRunsTheItemsForWhichOneHasNoTime() {
		this.log.items = List.of("slow");
		JobInstance busy = this.instances.start(SampleJobs.Tenants.class, "threads=1");
		busy.tick();
		this.log.await("slow", 1);
		this.log.items = List.of("slow", "a", "b");
		busy.tick();
		this.instances.start(SampleJobs.Tenants.class).tick();
		assertThat(List.of(this.log.await("a", 1), this.log.await("b", 1))).extracting(JobLog.Entry::instance)
			.containsOnly("pod-1");
	}

	@Test
	void slowOrFailingItemDelaysOnlyItselfAndItemsComeAndGo() {
		this.log.items = List.of("slow", "failing", "a");
		JobInstance one = this.instances.start(SampleJobs.Tenants.class);
		JobInstance two = this.instances.start(SampleJobs.Tenants.class);
		one.jobs().run("sync");
		this.log.await("slow", 1);
		this.log.await("a", 1);
		two.jobs().run("sync");
		this.log.await("a", 2);
		this.log.items = List.of("slow", "failing", "b");
		one.jobs().run("sync");
		this.log.await("b", 1);
		two.jobs().run("sync");
		Instant latest = this.log.await("b", 2).run().dueAt();
		Await.until("the failure is in the history",
				() -> one.status("sync")
					.runs()
					.stream()
					.anyMatch((run) -> "sync/failing: IllegalStateException: No answer".equals(run.error())));
		assertThat(this.log.of("a")).extracting((entry) -> entry.run().dueAt())
			.doesNotHaveDuplicates()
			.doesNotContain(latest);
		assertThat(this.log.of("slow")).hasSize(1);
	}

	@Test
	void itemWhoseLeaseHasEndedIsTakenOverForTheSameDueTime() {
		this.log.items = List.of("slow");
		JobInstance first = this.instances.start(SampleJobs.Tenants.class);
		first.tick();
		JobLog.Entry begun = this.log.await("slow", 1);
		JobInstance other = this.instances.start(SampleJobs.Tenants.class);
		other.tick();
		first.lose(begun.lease());
		JobLog.Entry repeated = this.log.await("slow", 2);
		assertThat(repeated.instance()).isEqualTo("pod-1");
		assertThat(repeated.run()).isEqualTo(begun.run());
		this.log.unblock();
		other.awaitOutcome("sync", PastRun.Outcome.SUCCEEDED);
	}

	@Test
	void itemsOfAMethodThatIsCalledByHandRunBeforeItReturns() {
		this.log.items = List.of("failing", "a");
		JobInstance instance = this.instances.start(SampleJobs.Tenants.class);
		assertThatIllegalStateException().isThrownBy(instance.bean(SampleJobs.Tenants.class)::sync)
			.withMessage("No answer");
		assertThat(this.log.of("a")).hasSize(1);
		assertThat(instance.status("sync").runs()).as("known before it was ever due").isEmpty();
	}

	@Test
	void roundThatAPersonBeginsHasAllPages() {
		List<String> legal = IntStream.range(0, 20).mapToObj(Integer::toString).toList();
		this.log.items = Stream.concat(Stream.of(""), legal.stream()).toList();
		JobInstance instance = this.instances.start(SampleJobs.Pages.class).ready();
		BackgroundCalls.awaitEnd(instance.runs());
		assertThat(instance.status("sync").runs()).as("before it is due").isEmpty();
		instance.jobs().run("sync");
		legal.forEach((item) -> this.log.await(item, 1));
		assertThat(instance.awaitOutcome("sync", PastRun.Outcome.FAILED).error()).contains("is blank");
		assertThat(instance.status("sync").runs()).hasSize(1);
	}

	/** An instance has such a round if it was frozen while it read the round. */
	@Test
	void itemDoesNotRunForAnEarlierRoundThanItsLast() throws InterruptedException {
		JobInstance instance = this.instances.start(SampleJobs.Tenants.class);
		for (Instant due : List.of(DUE, DUE.minusSeconds(1))) {
			round(instance, due).runOnce(LockName.of("sync", "a"), () -> instance.bean(JobLog.Recorder.class).add("a"));
		}
		assertThat(this.log.of("a")).extracting((entry) -> entry.run().dueAt()).containsExactly(DUE);
	}

	@ParameterizedTest(name = "{2}")
	@CsvSource({ "2020-01-01T00:00:01Z, 2020-01-01T00:00:01Z, a slow call does not set the round back",
			"2200-01-01T00:00:00Z, 2020-01-01T00:00:00Z, the round of a wrong clock is left" })
	void itemThatComesWithAnEarlierRound(Instant present, Instant expected, String situation) {
		JobInstance instance = this.instances.start(SampleJobs.Tenants.class);
		new ItemQueue(round(instance, present)).offer(round(instance, DUE),
				Map.of(LockName.of("sync", "a"), () -> instance.bean(JobLog.Recorder.class).add("a")), 1);
		assertThat(this.log.await("a", 1).run().dueAt()).as(situation).isEqualTo(expected);
	}

	private static ItemRound round(JobInstance instance, Instant due) {
		ScheduledRuns runs = instance.runs();
		return new ItemRound(runs.find("sync"), due, runs.nanos(), runs, instance.bean(LockManager.class),
				new AtomicBoolean(), new AtomicBoolean());
	}

}
