package io.quorumlock.spring.schedule;

import java.time.Instant;
import java.util.List;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.Jobs;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Jobs that several tests use. Unless a property says otherwise, Spring's scheduler does
 * not call them while a test runs.
 */
final class SampleJobs {

	/** A time for a last run after which {@link Yearly} has been due several times. */
	static final Instant LONG_AGO = Instant.parse("2020-06-01T00:00:00Z");

	/** The first time at which {@link Yearly} was due after {@link #LONG_AGO}. */
	static final Instant FIRST_MISSED = Instant.parse("2021-01-01T00:00:00Z");

	private SampleJobs() {
	}

	static void assertIsNewYear(Instant time) {
		assertThat(time.toString()).endsWith("-01-01T00:00:00Z");
	}

	static class Yearly {

		@Autowired
		private JobLog.Recorder recorder;

		@Scheduled(cron = "@yearly", zone = "UTC")
		@DistributedLock("yearly")
		void yearly() {
			this.recorder.add("yearly");
		}

	}

	/** Blocks until the test lets it go on, and then fails. */
	static class Lasting {

		@Autowired
		private JobLog.Recorder recorder;

		@Scheduled(initialDelayString = "${first:1d}", fixedDelayString = "1d")
		@DistributedLock("report")
		void report() {
			this.recorder.add("report");
			this.recorder.block();
			throw new IllegalStateException("No paper\nin tray 2");
		}

	}

	record Tenants(Jobs jobs, JobLog.Recorder recorder, Environment environment) {

		@Scheduled(initialDelayString = "${first:1d}", fixedDelayString = "${delay:1d}")
		void sync() {
			this.jobs.forEach("sync", this.recorder.log().items,
					this.environment.getProperty("threads", Integer.class, 4), this.recorder::process);
		}

	}

	/** Passes its items in pages of eight. */
	record Pages(Jobs jobs, JobLog.Recorder recorder) {

		@Scheduled(cron = "0 0 3 29 2 *")
		void sync() {
			List<String> items = this.recorder.log().items;
			for (int from = 0; from < items.size(); from += 8) {
				syncPage(items.subList(from, Math.min(from + 8, items.size())));
			}
		}

		private void syncPage(List<String> page) {
			this.jobs.forEach("sync", page, this.recorder::process);
		}

	}

}
