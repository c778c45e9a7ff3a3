package io.quorumlock.verification.jobs.simulation;

import java.time.Instant;
import java.util.List;

import io.quorumlock.node.Operation;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.scheduling.Trigger;

import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Tests what hundreds of dynamic jobs cost, and the limit of their number. */
@Tag("gate")
class ManyDynamicJobsTests extends AbstractScenarioTests {

	private int queries;

	private int queriesAtOnce;

	private int mostAtOnce;

	private Instant lastQueryAt;

	@Test
	void queriesAreSentInSmallBatchesAndDoNotGrowWithTheNumberOfJobs() {
		this.deployment.store().observe((instance, operation) -> count(operation));
		Instance instance = this.deployment.start(DynamicJobTests.Plain.class);
		schedule(instance, 250, "0 0 3 * * *");
		int ofFew = idleQueriesInAMinute();
		schedule(instance, 1000, "0 0 3 * * *");
		assertThat(idleQueriesInAMinute()).isPositive().isEqualTo(ofFew);
		assertThat(instance.call(() -> instance.bean(JobCoordinator.class).readStatus().join())).hasSize(1000);
		assertThat(this.mostAtOnce).isLessThanOrEqualTo(125);
	}

	@Test
	void jobsThatAreDueTogetherRunOnceAndAreReportedAsOne() {
		this.deployment.takes((execution) -> seconds(1));
		List<Instance> instances = this.deployment.start(2, DynamicJobTests.Plain.class);
		instances.forEach((instance) -> schedule(instance, 260, "0 1 8 * * *"));
		this.deployment.runTo("08:05");
		assertThat(this.deployment.executions()).extracting(Execution::what)
			.containsExactlyInAnyOrderElementsOf(numbers(260));
		assertThat(instances.get(0).log()).filteredOn((line) -> line.startsWith("WARN"))
			.singleElement(InstanceOfAssertFactories.STRING)
			.contains("A job with the name billing waits for a thread of its scheduler", "Job billing@");
	}

	@Test
	void outageCausesOneWarningForAllJobsAndAllAreCaughtUp() {
		Instance instance = this.deployment.start(DynamicJobTests.Plain.class);
		schedule(instance, 100, "0 0/2 * * * *");
		this.deployment.runTo("08:01");
		this.deployment.store().goDown(minutes(3).plusSeconds(30));
		this.deployment.runTo("08:05:30");
		assertThat(this.deployment.executions()).hasSize(100).allMatch((run) -> run.covers(at("08:02")));
		assertThat(instance.log()).filteredOn((line) -> line.contains("waits until an instance can run it")).hasSize(1);
	}

	@Test
	void jobBeyondTheLimitIsRefusedUntilAnotherIsCancelled() {
		Instance instance = this.deployment.start(DynamicJobTests.Plain.class, "lock.enabled=false");
		Trigger trigger = DynamicJobTests.periodic(minutes(60), true, minutes(60));
		instance.run(() -> numbers(20_000)
			.forEach((key) -> instance.jobs().schedule("billing", key, trigger, Thread::yield)));
		assertThatIllegalStateException().isThrownBy(() -> DynamicJobTests.schedule(instance, "more", trigger))
			.withMessageContainingAll("billing@more", "20000 jobs", "Jobs.forEach()");
		instance.run(DynamicJobTests.schedule(instance, "7", trigger)::cancel);
		assertThat(DynamicJobTests.schedule(instance, "more", trigger).name()).isEqualTo("billing@more");
	}

	private void count(Operation operation) {
		if (operation instanceof Operation.QueryValue || operation instanceof Operation.QueryOwner) {
			this.queries++;
			this.queriesAtOnce = this.deployment.now().equals(this.lastQueryAt) ? this.queriesAtOnce + 1 : 1;
			this.lastQueryAt = this.deployment.now();
			this.mostAtOnce = Math.max(this.mostAtOnce, this.queriesAtOnce);
		}
	}

	private int idleQueriesInAMinute() {
		this.deployment.runFor(seconds(65));
		int before = this.queries;
		this.deployment.runFor(minutes(1));
		return this.queries - before;
	}

	private static void schedule(Instance instance, int jobs, String cron) {
		instance.run(() -> numbers(jobs).forEach((key) -> instance.jobs()
			.schedule("billing", key, DynamicJobTests.cron(cron), () -> instance.bean(Work.class).perform(key))));
	}

}
