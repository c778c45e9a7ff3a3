package com.example.jobs;

import java.time.Duration;

import io.quorumlock.job.Jobs;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.test.autoconfigure.AutoConfigureTestLocks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/** The test of a job, as the page on testing shows it. */
@SpringBootTest(classes = { NightlyReport.class, SchedulingSetup.class })
@EnableAutoConfiguration
@AutoConfigureTestLocks
@ExtendWith(OutputCaptureExtension.class)
class NightlyReportTests {

	// tag::run[]
	@Test
	void writesTheReport(@Autowired Jobs jobs, CapturedOutput log) {
		ScheduledRun run = jobs.runAndWait("nightly-report", Duration.ofMinutes(1));
		assertThat(log).contains("Writing the report for " + run.dueAt());
	}
	// end::run[]

}
