package com.example.jobs;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.ScheduledRun;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class NightlyReport {

	private static final Logger logger = LoggerFactory.getLogger(NightlyReport.class);

	@Scheduled(cron = "0 0 3 * * *", zone = "UTC")
	@DistributedLock("nightly-report")
	public void write() {
		logger.info("Writing the report for {}", ScheduledRun.current().dueAt());
	}

}
