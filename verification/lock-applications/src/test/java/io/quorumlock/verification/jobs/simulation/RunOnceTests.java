package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.ReactiveLease;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import io.quorumlock.spring.schedule.stored.JobStatus.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Scheduled;

import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/** Tests that a scheduled method runs once for all instances. */
class RunOnceTests extends AbstractScenarioTests {

	@ParameterizedTest
	@ValueSource(classes = { Reports.class, SkippingReports.class, ReportsOfLeader.class })
	void eachTimeOfACronExpressionBelongsToOneRun(Class<?> jobs) {
		this.deployment.runTo("08:01");
		this.deployment.start(3, jobs);
		this.deployment.runTo("08:31");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"), at("08:20"), at("08:30"));
		assertThat(this.deployment.executions()).allSatisfy((run) -> {
			assertThat(run.run().missedSince()).isEmpty();
			assertThat(run.startedAt()).isBefore(run.dueAt().plusSeconds(1));
		});
	}

	@Test
	void fixedRateHoldsForAllInstancesTogether() {
		Instance first = this.deployment.start(ReportsAtARate.class);
		this.deployment.runTo("08:03");
		this.deployment.start(ReportsAtARate.class);
		this.deployment.runTo("08:05");
		first.stop();
		this.deployment.runTo("08:25");
		assertThat(this.deployment.executions()).extracting((run) -> run.startedAt().truncatedTo(ChronoUnit.MINUTES))
			.containsExactly(at("08:00"), at("08:10"), at("08:20"));
	}

	@Test
	void newInstanceDoesNotRepeatARun() {
		Instance first = this.deployment.start(Reports.class);
		this.deployment.runTo("08:10:01");
		first.stop();
		this.deployment.start(Reports.class);
		this.deployment.runTo("08:19");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"));
	}

	@ParameterizedTest
	@ValueSource(classes = { Reports.class, ReportsOfLeader.class })
	void newInstancesCatchUpOnMissedRunsWithOne(Class<?> jobs) {
		Instance first = this.deployment.start(jobs);
		this.deployment.runTo("08:11");
		first.stop();
		this.deployment.runTo("08:45");
		this.deployment.start(2, jobs);
		this.deployment.runTo("08:49");
		assertThat(this.deployment.executions()).extracting(Execution::since, Execution::dueAt)
			.containsExactly(tuple(at("08:10"), at("08:10")), tuple(at("08:20"), at("08:40")));
		assertThat(this.deployment.executions().get(1).instance().log())
			.anySatisfy((line) -> assertThat(line).contains("report was due at", "runs now", "onMissed = SKIP"));
	}

	@Test
	void jobThatDoesNotCatchUpShowsWhatItHasSkipped() {
		Instance first = this.deployment.start(SkippingReports.class);
		this.deployment.runTo("08:11");
		first.stop();
		this.deployment.runTo("08:35");
		Instance second = this.deployment.start(SkippingReports.class);
		assertThat(second.status("report").state()).isEqualTo(State.OVERDUE);
		this.deployment.runTo("08:41");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"), at("08:40"));
		assertThat(second.status("report").runs()).extracting(HistoryEntry::dueAt, HistoryEntry::outcome)
			.containsExactly(tuple(at("08:40"), Outcome.SUCCEEDED), tuple(at("08:20"), Outcome.SKIPPED),
					tuple(at("08:10"), Outcome.SUCCEEDED));
	}

	@Test
	void timeWhoseRunWasCutShortIsNotAlsoShownAsSkipped() {
		this.deployment.takes("report", seconds(10));
		Instance first = this.deployment.start(SkippingReports.class);
		this.deployment.runTo("08:10:05");
		first.kill();
		Instance second = this.deployment.start(SkippingReports.class);
		this.deployment.runTo("08:21");
		assertThat(second.outcomes("report")).containsExactly(Outcome.CUT_SHORT, Outcome.SUCCEEDED);
	}

	@Test
	void nextLeaderDoesNotRepeatARun() {
		List<Instance> instances = this.deployment.start(2, ReportsOfLeader.class);
		Instance leader = this.deployment.runUntilNext("report").instance();
		this.deployment.runTo("08:11");
		leader.stop();
		this.deployment.runTo("08:21");
		assertThat(this.deployment.executions()).extracting(Execution::dueAt, Execution::instance)
			.containsExactly(tuple(at("08:10"), leader), tuple(at("08:20"), other(instances, leader)));
	}

	@ParameterizedTest
	@ValueSource(classes = { Reports.class, ReportsOfLeader.class, ReportsAtARate.class })
	void runOfADeadInstanceIsRepeatedWhenItsLeaseHasExpired(Class<?> jobs) {
		this.deployment.takes("report", minutes(1));
		this.deployment.start(2, jobs);
		this.deployment.runUntilNext("report");
		Execution begun = this.deployment.runUntilNext("report");
		this.deployment.runFor(seconds(1));
		begun.instance().kill();
		Execution repeated = this.deployment.runUntilNext("report");
		assertThat(begun.lease().isHeld()).isFalse();
		assertThat(repeated.dueAt()).isEqualTo(begun.dueAt());
		assertThat(repeated.startedAt()).isBefore(begun.startedAt().plusSeconds(40));
		this.deployment.runFor(minutes(2));
		assertThat(repeated.instance().outcomes("report")).containsExactly(Outcome.SUCCEEDED, Outcome.CUT_SHORT,
				Outcome.SUCCEEDED);
	}

	@Test
	void runThatLosesItsLeaseIsRepeatedAndNotSaidToRun() {
		this.deployment.takes("report", minutes(1));
		List<Instance> instances = this.deployment.start(2, Reports.class);
		Execution begun = this.deployment.runUntilNext("report");
		Instance other = other(instances, begun.instance());
		this.deployment.runFor(seconds(5));
		assertThat(latest(other, "report").outcome()).isEqualTo(Outcome.RUNNING);
		loseLease(begun);
		this.deployment.runFor(seconds(30));
		assertThat(this.deployment.executions()).extracting(Execution::dueAt, Execution::instance)
			.containsExactly(tuple(at("08:10"), begun.instance()), tuple(at("08:10"), other));
		assertThat(other.outcomes("report")).containsExactly(Outcome.CUT_SHORT, Outcome.RUNNING);
		assertThat(other.status("report").runs().get(1).duration()).isNull();
	}

	@Test
	void runThatAShutdownInterruptsIsRepeatedByAnother() {
		this.deployment.takes("report", minutes(2));
		List<Instance> instances = this.deployment.start(2, Reports.class);
		Execution begun = this.deployment.runUntilNext("report");
		begun.instance().stop();
		this.deployment.runTo("08:15");
		assertThat(this.deployment.executions()).extracting(Execution::dueAt, Execution::instance, Execution::end)
			.containsExactly(tuple(at("08:10"), begun.instance(), Execution.End.INTERRUPTED),
					tuple(at("08:10"), other(instances, begun.instance()), Execution.End.SUCCEEDED));
	}

	@Test
	void runThatHadFailedBeforeTheShutdownIsNotRepeated() {
		this.deployment.fails("report");
		List<Instance> instances = this.deployment.start(2, Reports.class);
		Execution run = this.deployment.runUntilNext("report");
		this.deployment.runUntil("it has failed", run::hasFailed);
		run.instance().stop();
		this.deployment.runTo("08:15");
		assertThat(other(instances, run.instance()).outcomes("report")).containsExactly(Outcome.FAILED);
	}

	@Test
	void publisherThatAShutdownCancelsIsRepeatedByAnother() {
		List<Instance> instances = this.deployment.start(2, EndlessPublisher.class);
		Execution begun = this.deployment.runUntilNext("report");
		this.deployment.runFor(seconds(1));
		begun.instance().stop();
		this.deployment.runTo("08:15");
		assertThat(this.deployment.executions()).extracting(Execution::dueAt, Execution::instance)
			.containsExactly(tuple(at("08:10"), begun.instance()),
					tuple(at("08:10"), other(instances, begun.instance())));
	}

	@ParameterizedTest
	@ValueSource(classes = { Settings.class, Publisher.class, PublisherOfLeader.class })
	void runIsSavedAndKnowsItsTimeWhateverSpringMakesOfTheMethod(Class<?> jobs) {
		Instance instance = this.deployment.start(2, jobs).get(0);
		this.deployment.runTo("08:11");
		assertThat(this.deployment.dueTimes("report")).containsExactly(at("08:10"));
		assertThat(instance.outcomes("report")).containsExactly(Outcome.SUCCEEDED);
	}

	@Test
	void operatorOfAPublisherKnowsTheRunByItsLease() {
		Instance instance = this.deployment.start(Publisher.class);
		this.deployment.runTo("08:11");
		assertThat(instance.bean(Publisher.class).runs()).extracting(ScheduledRun::dueAt).containsExactly(at("08:10"));
	}

	@Test
	void otherCallersRunTheMethodWheneverTheyWant() {
		Instance instance = this.deployment.start(Reports.class);
		this.deployment.runTo("08:11");
		instance.run(instance.bean(Reports.class)::report);
		assertThat(this.deployment.executions()).hasSize(2);
		assertThat(instance.outcomes("report")).containsExactly(Outcome.SUCCEEDED);
	}

	@Test
	void jobIsLeftToTheNewerVersionThatHasSavedItsRunUnlessAnOperatorRunsIt() {
		Instance instance = this.deployment.start(Reports.class);
		String job = instance.status("report").name();
		instance.call(() -> instance.bean(LockManager.class).execute(LeaseRequest.of("report"), (lease) -> {
			lease.checkpoint(job).save("v2 whatever", Duration.ofDays(1));
			return null;
		}));
		this.deployment.runTo("08:21");
		assertThat(this.deployment.executions()).isEmpty();
		assertThat(instance.log()).filteredOn((line) -> line.contains("newer version"))
			.singleElement()
			.asString()
			.contains("WARN", job, "does not run on this instance", "(format 2)", "Update this instance.");
		instance.runNow("report");
		this.deployment.runFor(seconds(5));
		assertThat(this.deployment.executions()).hasSize(1);
	}

	@Configuration
	static class Settings extends JobBean {

		@Bean
		String text() {
			return "Spring replaces the class of a configuration that has beans";
		}

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		@DistributedLock("report")
		void report() {
			this.work.perform("report");
		}

	}

	static class Publisher extends JobBean {

		private final List<ScheduledRun> runs = new ArrayList<>();

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		@DistributedLock("report")
		Mono<Boolean> report() {
			return Mono.fromRunnable(() -> this.work.perform("report"))
				.then(Mono.fromFuture(this.work::onAnotherThread))
				.then(ReactiveLease.current())
				.map((lease) -> this.runs.add(ScheduledRun.of(lease)));
		}

		List<ScheduledRun> runs() {
			return this.runs;
		}

	}

	static class PublisherOfLeader extends JobBean {

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		@LeaderOnly
		Mono<Void> report() {
			return Mono.fromRunnable(() -> this.work.perform("report"));
		}

	}

	static class EndlessPublisher extends JobBean {

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		@DistributedLock("report")
		Mono<Void> report() {
			return Mono.fromRunnable(() -> this.work.perform("report")).then(Mono.never());
		}

	}

}
