package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.quorumlock.Lease;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.engine.LockMonitor;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/** Base class for tests that play through one story in a {@link Deployment}. */
abstract class AbstractScenarioTests {

	@RegisterExtension
	final Deployment deployment = new Deployment();

	static Duration seconds(long seconds) {
		return Duration.ofSeconds(seconds);
	}

	static Duration minutes(long minutes) {
		return Duration.ofMinutes(minutes);
	}

	static List<String> numbers(int count) {
		return IntStream.range(0, count).mapToObj(Integer::toString).toList();
	}

	static Instance other(List<Instance> instances, Instance one) {
		return instances.stream().filter((each) -> each != one).findFirst().orElseThrow();
	}

	/** Ends the lease of some work as its expiry would, while the work goes on. */
	static void loseLease(Execution execution) {
		Lease lease = execution.lease();
		Instance instance = execution.instance();
		LockMonitor monitor = instance.bean(QuorumLockManager.class).engine().monitor();
		assertThat(instance
			.call(() -> monitor.forceRelease(lease.lock(), lease.fencingToken()).toCompletableFuture().join()))
			.isTrue();
	}

	static HistoryEntry latest(Instance instance, String job) {
		return instance.status(job).runs().get(0);
	}

	/** Runs every ten minutes, unless the property {@code cron} says otherwise. */
	static class Reports extends JobBean {

		@Scheduled(cron = "${cron:0 0/10 * * * *}", zone = "${zone:UTC}")
		@DistributedLock("report")
		void report() {
			this.work.perform("report");
		}

	}

	static class SkippingReports extends JobBean {

		@Scheduled(cron = "0 0/10 * * * *", zone = "UTC")
		@DistributedLock(name = "report", onMissed = OnMissed.SKIP)
		void report() {
			this.work.perform("report");
		}

	}

	static class ReportsAtARate extends JobBean {

		@Scheduled(initialDelayString = "${first:1s}", fixedRateString = "${rate:10m}")
		@DistributedLock("report")
		void report() {
			this.work.perform("report");
		}

	}

	static class ReportsOfLeader extends JobBean {

		@Scheduled(cron = "${cron:0 0/10 * * * *}", zone = "UTC")
		@LeaderOnly
		void report() {
			this.work.perform("report");
		}

	}

	/** Queries its items every ten minutes, and performs {@code sync/a} and so on. */
	static class Tenants extends JobBean {

		@Value("${threads:4}")
		int threads;

		@Scheduled(cron = "${cron:0 0/10 * * * *}", zone = "UTC")
		void sync() {
			this.jobs.forEach("sync", this.work.query("ids"), this.threads, (id) -> this.work.perform("sync/" + id));
		}

	}

}
