package io.quorumlock.spring.schedule;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a scheduled method runs once for all instances, on a real Redis. The tests
 * call the methods as Spring's scheduler does, instead of waiting for their times.
 */
class ScheduledOnceTests extends AbstractJobTests {

	@Test
	void methodAtAFixedRateRunsOnTheFirstInstanceThatIsCalled() {
		JobInstance one = this.instances.start(Daily.class);
		JobInstance two = this.instances.start(Daily.class);
		List.of(two, one, two, one).forEach(JobInstance::tick);
		BackgroundCalls.awaitEnd(one.runs());
		assertThat(this.log.of("run")).extracting(JobLog.Entry::instance).containsExactly("pod-1");
	}

	@Test
	void methodRunsOnceAlthoughAllInstancesAreCalledTogether() throws Exception {
		List<JobInstance> all = Stream.generate(() -> this.instances.start(SampleJobs.Yearly.class)).limit(3).toList();
		all.get(0).saveRun("yearly", "yearly", SampleJobs.LONG_AGO);
		List<Thread> schedulers = all.stream().map((instance) -> new Thread(instance::tick)).toList();
		schedulers.forEach(Thread::start);
		for (Thread scheduler : schedulers) {
			scheduler.join();
		}
		this.log.await("yearly", 1);
		all.forEach((instance) -> BackgroundCalls.awaitEnd(instance.runs()));
		assertThat(this.log.of("yearly")).hasSize(1);
	}

	@Test
	void newInstanceDoesNotRepeatARun() {
		JobInstance first = this.instances.start(Daily.class);
		first.tick();
		first.stop();
		JobInstance second = this.instances.start(Daily.class).ready();
		BackgroundCalls.awaitEnd(second.runs());
		second.tick();
		assertThat(this.log.of("run")).extracting(JobLog.Entry::instance).containsExactly("pod-0");
	}

	@Test
	void newInstanceCatchesUpOnMissedRunsWithOne() throws Exception {
		JobInstance instance = this.instances.start(SampleJobs.Yearly.class);
		instance.saveRun("yearly", "yearly", SampleJobs.LONG_AGO);
		BackgroundCalls.awaitEnd(instance.ready().runs());
		instance.tick();
		assertThat(this.log.of("yearly")).hasSize(1);
		ScheduledRun run = this.log.of("yearly").get(0).run();
		assertThat(run.missedSince()).contains(SampleJobs.FIRST_MISSED);
		assertThat(run.dueAt()).isAfter(SampleJobs.FIRST_MISSED).satisfies(SampleJobs::assertIsNewYear);
	}

	@ParameterizedTest
	@ValueSource(classes = { Settings.class, Reactive.class, ReactiveOfLeader.class })
	void runIsSavedWhateverSpringMakesOfTheMethod(Class<?> jobs) {
		JobInstance instance = this.instances.start(jobs, "first=0").ready();
		this.log.await("run", 1);
		Await.until("the run is saved", () -> instance.runs().status().get(0).last() != null);
	}

	@Test
	void runOfAnInstanceThatLosesItsLeaseIsRepeatedByAnother() {
		JobInstance first = this.instances.start(SampleJobs.Lasting.class, "first=0");
		Lease lease = this.log.await("report", 1).lease();
		this.instances.start(SampleJobs.Lasting.class).tick();
		assertThat(this.log.of("report")).hasSize(1);
		first.lose(lease);
		assertThat(this.log.await("report", 2).instance()).isEqualTo("pod-1");
	}

	@ParameterizedTest
	@ValueSource(classes = { CutShort.class, ReactiveCutShort.class })
	void runThatAShutdownCutsShortIsRepeatedByAnother(Class<?> jobs) {
		JobInstance first = this.instances.start(jobs, "first=0");
		this.log.await("run", 1);
		this.instances.start(jobs, "first=0");
		first.stop();
		assertThat(this.log.await("run", 2).instance()).isEqualTo("pod-1");
	}

	@Test
	void methodOfARoleRunsAsSoonAsThereIsALeaderAndNotAgainOnTheNext() {
		JobInstance first = this.instances.start(OfLeader.class);
		first.tick();
		assertThat(this.log.of("run")).as("without a leader").isEmpty();
		first.ready();
		this.log.await("run", 1);
		JobInstance second = this.instances.start(OfLeader.class).ready();
		first.stop();
		Await.until("the next leader has read the run", () -> second.runs().status().get(0).last() != null);
		BackgroundCalls.awaitEnd(second.runs());
		second.tick();
		assertThat(this.log.of("run")).extracting(JobLog.Entry::instance).containsExactly("pod-0");
	}

	@Test
	void otherCallersRunTheMethodWheneverTheyWant() {
		JobInstance instance = this.instances.start(Daily.class);
		instance.tick();
		instance.bean(Daily.class).run();
		assertThat(this.log.of("run")).hasSize(2);
	}

	static class Daily {

		@Autowired
		private JobLog.Recorder recorder;

		@Scheduled(initialDelayString = "${first:1d}", fixedRateString = "1d")
		@DistributedLock("daily")
		void run() {
			this.recorder.add("run");
		}

	}

	static class OfLeader {

		@Autowired
		private JobLog.Recorder recorder;

		@Scheduled(initialDelayString = "${first:1d}", fixedRateString = "1d")
		@LeaderOnly
		void run() {
			this.recorder.add("run");
		}

	}

	@Configuration
	static class Settings {

		@Autowired
		private JobLog.Recorder recorder;

		@Bean
		String text() {
			return "Spring replaces the class of a configuration that has beans";
		}

		@Scheduled(initialDelayString = "${first:1d}", fixedRateString = "1d")
		@DistributedLock("settings")
		void run() {
			this.recorder.add("run");
		}

	}

	static class Reactive {

		@Autowired
		private JobLog.Recorder recorder;

		@Scheduled(initialDelayString = "${first:1d}", fixedRateString = "1d")
		@DistributedLock("reactive")
		Mono<Void> run() {
			return Mono.fromRunnable(() -> this.recorder.add("run"));
		}

	}

	static class ReactiveOfLeader {

		@Autowired
		private JobLog.Recorder recorder;

		@Scheduled(initialDelayString = "${first:1d}", fixedRateString = "1d")
		@LeaderOnly
		Mono<Void> run() {
			return Mono.fromRunnable(() -> this.recorder.add("run"));
		}

	}

	static class CutShort {

		@Autowired
		private JobLog.Recorder recorder;

		private final CountDownLatch closed = new CountDownLatch(1);

		@EventListener(ContextClosedEvent.class)
		void end() {
			this.closed.countDown();
		}

		@Scheduled(initialDelayString = "${first:1d}", fixedRateString = "1d")
		@DistributedLock("cut-short")
		void run() throws InterruptedException {
			this.recorder.add("run");
			this.closed.await();
			throw new InterruptedException("As Spring's scheduler does");
		}

	}

	static class ReactiveCutShort {

		@Autowired
		private JobLog.Recorder recorder;

		@Scheduled(initialDelayString = "${first:1d}", fixedRateString = "1d")
		@DistributedLock("reactive-cut-short")
		Mono<Void> run() {
			return Mono.<Void>never().doOnSubscribe((subscription) -> this.recorder.add("run"));
		}

	}

}
