package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.ReactiveLease;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.spring.autoconfigure.actuate.LockAuditAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LockMetricsAutoConfiguration;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.actuate.audit.AuditEventRepository;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the scheduled times, pauses and histories of jobs, for several instances on a
 * real Redis.
 */
class ScheduledJobsTests extends AbstractJobTests {

	@Test
	void methodOfEachKindKnowsItsDueTime() {
		JobInstance instance = this.instances.start(Kinds.class).ready();
		Await.until("it leads", instance.bean(LeaderElection.class).leadership("default")::isLeader);
		instance.tick();
		for (String kind : List.of("blocking", "subscribed", "operator", "leader")) {
			SampleJobs.assertIsNewYear(this.log.await(kind, 1).run().dueAt());
		}
		Instant before = instance.runs().now().truncatedTo(ChronoUnit.MILLIS);
		assertThat(instance.bean(Kinds.class).blocking().dueAt()).as("by hand")
			.isBetween(before, instance.runs().now());
	}

	@Test
	void pauseOutlastsAllInstancesAndWhatWasMissedRunsAfterIt() throws Exception {
		JobInstance first = this.instances.start(SampleJobs.Yearly.class);
		first.saveRun("yearly", "yearly", SampleJobs.LONG_AGO);
		assertThat(first.jobs().pause("yearly", null)).singleElement()
			.asString()
			.endsWith("may lose the pause in a restart, as appendonly is off");
		first.stop();
		JobInstance second = this.instances.start(SampleJobs.Yearly.class).ready();
		BackgroundCalls.awaitEnd(second.runs());
		second.tick();
		assertThat(this.log.of("yearly")).isEmpty();
		assertThat(second.status("yearly").paused().instance()).isEqualTo("pod-0");
		assertThat(second.runs().pausedFor("yearly")).isPositive();
		second.jobs().resume("yearly");
		second.tick();
		assertThat(this.log.await("yearly", 1).run().missedSince()).contains(SampleJobs.FIRST_MISSED);
	}

	@Test
	void operatorRunsAMethodThatIsPausedAndNotDue() {
		JobInstance instance = this.instances.start(SampleJobs.Yearly.class);
		instance.tick();
		instance.jobs().pause("yearly", null);
		instance.jobs().run("yearly");
		BackgroundCalls.awaitEnd(instance.runs());
		assertThat(this.log.of("yearly")).hasSize(2);
		assertThat(instance.status("yearly").runs()).extracting(PastRun::outcome)
			.containsExactly(PastRun.Outcome.SUCCEEDED, PastRun.Outcome.SUCCEEDED);
	}

	@Test
	void allInstancesSeeWhatRunsAndWhatHasFailed() {
		JobInstance other = this.instances.start(SampleJobs.Lasting.class).ready();
		BackgroundCalls.awaitEnd(other.runs());
		this.instances.start(SampleJobs.Lasting.class).jobs().run("report");
		other.awaitOutcome("report", PastRun.Outcome.RUNNING);
		// A pause does not wait for the end of the run
		other.jobs().pause("report", null);
		this.log.unblock();
		PastRun failed = other.awaitOutcome("report", PastRun.Outcome.FAILED);
		assertThat(failed.error()).isEqualTo("IllegalStateException: No paper");
		assertThat(failed.instance()).isEqualTo("pod-1");
	}

	@Test
	void runWhoseLeaseHasEndedIsNotSaidToRun() {
		JobInstance other = this.instances.start(SampleJobs.Lasting.class).ready();
		BackgroundCalls.awaitEnd(other.runs());
		JobInstance running = this.instances.start(SampleJobs.Lasting.class);
		running.jobs().run("report");
		other.awaitOutcome("report", PastRun.Outcome.RUNNING);
		running.lose(this.log.await("report", 1).lease());
		assertThat(other.awaitOutcome("report", PastRun.Outcome.CUT_SHORT).duration()).isNull();
	}

	@Test
	void commandsAreAuditedAndEachInstanceMeasuresThePause() {
		JobInstance instance = this.instances.start(Observed.class, "lock.audit.type=memory");
		TimeGauge paused = this.instances.start(Observed.class)
			.ready()
			.bean(MeterRegistry.class)
			.get("lock.job.paused")
			.timeGauge();
		Instant until = Instant.parse("2200-01-01T00:00:00Z");
		instance.jobs().pause("report", until);
		Await.until("the meter shows it", () -> paused.value() > 0);
		instance.jobs().resume("report");
		Await.until("the meter is back", () -> paused.value() == 0);
		AuditEventRepository audit = instance.bean(AuditEventRepository.class);
		Await.until("both are audited", () -> !audit.find(null, null, "JOB_RESUMED").isEmpty());
		assertThat(audit.find(null, null, "JOB_PAUSED").get(0).getData())
			.containsEntry("job", instance.status("report").name())
			.containsEntry("until", until.toString());
	}

	@Import({ SampleJobs.Lasting.class, SimpleMeterRegistry.class })
	@ImportAutoConfiguration({ LockAuditAutoConfiguration.class, LockMetricsAutoConfiguration.class })
	static class Observed {

	}

	static class Kinds {

		@Autowired
		private JobLog.Recorder recorder;

		@Scheduled(cron = "@yearly", zone = "UTC")
		@DistributedLock("blocking")
		ScheduledRun blocking() {
			return this.recorder.add("blocking");
		}

		@Scheduled(cron = "@yearly", zone = "UTC")
		@DistributedLock("reactive")
		Mono<ScheduledRun> reactive() {
			return Mono.fromRunnable(() -> this.recorder.add("subscribed"))
				.then(Mono.delay(Duration.ofMillis(1)))
				.then(ReactiveLease.current())
				.map((lease) -> this.recorder.add("operator", ScheduledRun.of(lease)));
		}

		@Scheduled(cron = "@yearly", zone = "UTC")
		@LeaderOnly
		void leader() {
			this.recorder.add("leader");
		}

	}

}
