package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for jobs that wait for Spring's scheduler, for the library's own timers, or for a
 * lease to expire.
 */
@RealTime
@Tag("once")
class RealTimeJobsTests extends AbstractJobTests {

	@Test
	void eachScheduledTimeBelongsToOneRun() {
		for (int i = 0; i < 3; i++) {
			this.instances.start(EverySecond.class).ready();
		}
		this.log.await("run", this.log.of("run").size() + 4);
		List<ScheduledRun> runs = this.log.of("run").stream().map(JobLog.Entry::run).toList();
		for (int i = 1; i < runs.size(); i++) {
			// A run that is late stands for all times since the run before it
			assertThat(runs.get(i).missedSince().orElse(runs.get(i).dueAt())).as("run %d of %s", i, runs)
				.isEqualTo(runs.get(i - 1).dueAt().plusSeconds(1));
		}
	}

	@Test
	void jobThatWasDueInItsPauseRunsWhenAnotherInstanceResumesIt() throws Exception {
		JobInstance instance = this.instances.start(SampleJobs.Yearly.class);
		instance.saveRun("yearly", "yearly", SampleJobs.LONG_AGO);
		instance.jobs().pause("yearly", null);
		instance.tick();
		assertThat(this.log.of("yearly")).isEmpty();
		this.instances.start(SampleJobs.Yearly.class).jobs().resume("yearly");
		assertThat(this.log.await("yearly", 1).run().missedSince()).contains(SampleJobs.FIRST_MISSED);
	}

	@Test
	void runOfADeadInstanceIsRepeatedWhenItsLeaseHasExpired() {
		JobInstance other = this.instances.start(SampleJobs.Lasting.class);
		JobInstance dying = startWithShortLeases(SampleJobs.Lasting.class);
		Lease lease = this.log.await("report", 1).lease();
		// The call blocks if a stall has already ended the lease
		new Thread(other::tick).start();
		dying.die();
		assertThat(this.log.await("report", 2).instance()).isEqualTo("pod-0");
		assertThat(lease.isHeld()).isFalse();
	}

	/**
	 * The other instance finds the round by itself, as it does when a person has begun
	 * one.
	 */
	@Test
	void itemOfADeadInstanceIsTakenOverByOneThatWasNotCalled() {
		this.log.items = List.of("slow");
		JobInstance other = this.instances.start(SampleJobs.Tenants.class);
		// It looks for rounds from its first call on, which finds none
		BackgroundCalls.awaitEnd(other.ready().runs());
		// While it is stopped, it cannot take the item first
		other.context().stop();
		JobInstance dying = startWithShortLeases(SampleJobs.Tenants.class);
		JobLog.Entry begun = this.log.await("slow", 1);
		other.context().start();
		dying.die();
		JobLog.Entry repeated = this.log.await("slow", 2);
		assertThat(begun.lease().isHeld()).isFalse();
		assertThat(repeated.instance()).isEqualTo("pod-0");
		assertThat(repeated.run()).isEqualTo(begun.run());
		assertThat(other.status("sync").runs()).hasSize(1);
	}

	@Test
	void roundsEndAlthoughAnItemTakesLongerThanTheirPeriod() {
		this.log.items = List.of("a");
		JobInstance instance = this.instances.start(SampleJobs.Tenants.class, "first=0", "delay=100ms", "work=300")
			.ready();
		Await.until("a round has succeeded", () -> instance.status("sync").sinceSuccess() != null);
		assertThat(this.log.of("overlap")).isEmpty();
	}

	/** The instances share one JVM, so a slow machine slows them all alike. */
	@Test
	void thousandItemsAreSharedByFourInstances() {
		for (int i = 0; i < 4; i++) {
			this.instances.start(SampleJobs.Tenants.class, "first=0", "delay=5s", "work=50").ready();
		}
		Instant from = Instant.now();
		this.log.items = IntStream.range(0, 1000).mapToObj(Integer::toString).toList();
		Function<String, Stream<JobLog.Entry>> later = (
				item) -> this.log.of(item).stream().filter((entry) -> entry.run().dueAt().isAfter(from));
		Await.until("all have run",
				() -> this.log.items.stream().allMatch((item) -> later.apply(item).findAny().isPresent()));
		Map<String, Long> shares = this.log.items.stream()
			.flatMap((item) -> later.apply(item).limit(1))
			.collect(Collectors.groupingBy(JobLog.Entry::instance, Collectors.counting()));
		System.out.println("Shares of 1000 items: " + shares);
		assertThat(shares.values()).hasSize(4).allSatisfy((share) -> assertThat(share).isBetween(200L, 300L));
		this.log.items.forEach((item) -> assertThat(this.log.of(item)).extracting((entry) -> entry.run().dueAt())
			.doesNotHaveDuplicates());
		assertThat(this.log.of("overlap")).isEmpty();
	}

	/**
	 * Prints the costs. With {@code -Dload} it takes enough samples for them to mean
	 * something.
	 */
	@Test
	void costOfAnItemBesideThatOfALock() {
		boolean measured = System.getProperty("load") != null;
		int items = measured ? 1000 : 20;
		int rounds = measured ? 10 : 1;
		this.log.items = IntStream.range(0, items).mapToObj(Integer::toString).toList();
		JobInstance instance = this.instances.start(SampleJobs.Tenants.class, "threads=1");
		for (int round = 1; round <= rounds; round++) {
			long begun = System.nanoTime();
			instance.bean(SampleJobs.Tenants.class).sync();
			long locks = System.nanoTime() - begun;
			instance.jobs().run("sync");
			this.log.await("0", 2 * round);
			Duration all = instance.awaitOutcome("sync", PastRun.Outcome.SUCCEEDED).duration();
			System.out.printf("Item: %d us, plain lock: %d us%n", all.toNanos() / items / 1000, locks / items / 1000);
		}
		assertThat(this.log.items).allSatisfy((item) -> assertThat(this.log.of(item)).hasSize(2 * rounds));
	}

	/**
	 * Spring calls the job at once, and the library repeats the call if a node times out.
	 */
	private JobInstance startWithShortLeases(Class<?> jobs) {
		return this.instances.start(jobs, "first=0", "lock.lease-time=3s", "lock.node-timeout=400ms",
				"lock.min-node-timeout=400ms");
	}

	static class EverySecond {

		@Autowired
		private JobLog.Recorder recorder;

		@Scheduled(cron = "* * * * * *")
		@DistributedLock("every-second")
		void run() {
			this.recorder.add("run");
		}

	}

}
