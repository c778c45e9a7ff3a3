package io.quorumlock.verification.jobs.simulation;

import java.util.List;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.spring.leader.LeaderWorkShutdown;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a role or a job says for what in the application it has been waiting for
 * long.
 */
class LongWaitTests extends AbstractScenarioTests {

	private static final String OF_ROLES = "lockRoleGates";

	private static final String OF_JOBS = JobCoordinator.BEAN_NAME;

	@Test
	void roleAndCatchUpWaitForReadiness() {
		Instance instance = this.deployment.create(List.of(ReportsOfLeader.class));
		instance.run(instance.context()::refresh);
		this.deployment.runFor(seconds(20));
		assertThat(warnings(instance)).isEmpty();
		this.deployment.runFor(minutes(2));
		assertReported(instance, OF_ROLES, "' waits for the application to become ready");
		assertReported(instance, OF_JOBS, "The catch-up of missed runs waits for the application");
		instance.run(() -> AvailabilityChangeEvent.publish(instance.context(), ReadinessState.ACCEPTING_TRAFFIC));
		assertThat(shown(instance, OF_ROLES)).isEmpty();
	}

	@Test
	void roleWaitsForAListener() {
		this.deployment.takes("warm-up", minutes(5));
		Instance instance = this.deployment.start(SlowListener.class);
		this.deployment.runFor(minutes(1));
		assertReported(instance, OF_ROLES, "waits for a listener of its events");
	}

	@Test
	void roleWaitsForItsWork() {
		this.deployment.takes("report", minutes(5));
		Instance instance = this.deployment.start(ReportsOfLeader.class, "lock.leader.drain-timeout=10m");
		this.deployment.runUntilNext("report");
		LeaderElection election = instance.bean(LeaderElection.class);
		instance.run(() -> election.roles()
			.forEach((role) -> election.leadership(role).command(LeadershipCommand.StepDown.now())));
		this.deployment.runFor(minutes(1));
		assertReported(instance, OF_ROLES, "waits for the work of its last term");
	}

	@ParameterizedTest
	@ValueSource(classes = { Reports.class, SkippingReports.class, Tenants.class })
	void jobWaitsForTheScheduler(Class<?> jobs) {
		this.deployment.takes("other", minutes(5));
		Instance instance = this.deployment.create(List.of(jobs, OtherTask.class));
		instance.call(instance::boot);
		this.deployment.runTo("08:12");
		assertReported(instance, OF_JOBS, "The running tasks are [" + OtherTask.class.getName() + ".other]");
		this.deployment.runTo("08:15");
		assertThat(shown(instance, OF_JOBS)).isEmpty();
	}

	@Test
	void jobWaitsForItsLock() {
		Instance instance = this.deployment.start(Reports.class, "lock.lease-time=1h");
		instance.call(() -> instance.bean(LockManager.class).acquire(LeaseRequest.of("report")));
		this.deployment.runTo("08:12");
		assertReported(instance, OF_JOBS, "Instance pod-0 holds that lock");
	}

	@Test
	void jobWaitsForTheLockOfAnotherLivingInstance() {
		List<Instance> instances = this.deployment.start(2, Reports.class);
		Instance holder = instances.get(0);
		holder.call(() -> holder.bean(LockManager.class).acquire(LeaseRequest.of("report")));
		this.deployment.runTo("08:12");
		assertReported(instances.get(1), OF_JOBS, "Instance pod-0 holds that lock");
	}

	/** The instance dies in its run, or with the lock but before it has saved a run. */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void killedInstanceIsNotBlamedForHoldingTheLock(boolean isRunning) {
		this.deployment.takes("report", seconds(20));
		Instance killed = this.deployment.start(Reports.class, "lock.lease-time=2m");
		if (isRunning) {
			this.deployment.runTo("08:10:05");
		}
		else {
			this.deployment.runTo("08:09:59");
			killed.call(() -> killed.bean(LockManager.class).acquire(LeaseRequest.of("report")));
		}
		killed.kill();
		Instance successor = this.deployment.start(Reports.class, "lock.lease-time=2m");
		this.deployment.runTo("08:11:20");
		assertThat(shown(successor, OF_JOBS)).isEmpty();
		assertThat(this.deployment.runUntilNext("report").instance()).isSameAs(successor);
		assertThat(warnings(successor)).isEmpty();
	}

	@Test
	void jobWaitsForItsPreviousRunOnlyOnceItIsOverdue() {
		this.deployment.takes("report", minutes(15));
		Instance instance = this.deployment.start(Reports.class);
		this.deployment.runTo("08:19");
		assertThat(warnings(instance)).isEmpty();
		this.deployment.runTo("08:22");
		assertReported(instance, OF_JOBS, "waits for its previous run to end");
	}

	@Test
	void jobThatWaitsToSaveItsRunIsNotBlamedForHoldingTheLock() {
		Instance instance = this.deployment.start(Reports.class);
		this.deployment.runUntilNext("report");
		this.deployment.store().refuseSaves(minutes(20));
		this.deployment.runTo("08:22");
		assertThat(this.deployment.executions()).hasSize(1);
		assertThat(warnings(instance)).noneMatch((line) -> line.contains("holds that lock"));
	}

	@Test
	void outageOfTheStoreIsNotBlamedOnTheApplication() {
		Instance instance = this.deployment.start(Reports.class);
		Lease lease = instance.call(() -> instance.bean(LockManager.class).acquire(LeaseRequest.of("report")));
		this.deployment.runTo("08:09");
		instance.run(lease::close);
		this.deployment.store().goDown(minutes(5));
		this.deployment.runTo("08:12");
		assertThat(warnings(instance)).isEmpty();
	}

	private static void assertReported(Instance instance, String bean, String text) {
		assertThat(shown(instance, bean)).singleElement().asString().contains(text);
		assertThat(warnings(instance)).filteredOn((line) -> line.contains(text)).hasSize(1);
	}

	private static List<String> shown(Instance instance, String bean) {
		return instance.call(() -> bean.equals(OF_JOBS) ? instance.bean(JobCoordinator.class).describeLongWaits()
				: instance.bean(LeaderWorkShutdown.class).waits().describe());
	}

	private static List<String> warnings(Instance instance) {
		return instance.log()
			.stream()
			.filter((line) -> line.startsWith("WARN") && line.contains(" waits for "))
			.toList();
	}

	static class SlowListener extends ReportsOfLeader {

		@EventListener
		void warmUp(LeadershipGranted event) {
			this.work.perform("warm-up");
		}

	}

	static class OtherTask extends JobBean {

		@Scheduled(cron = "0 9 8 * * *", zone = "UTC")
		void other() {
			this.work.perform("other");
		}

	}

}
