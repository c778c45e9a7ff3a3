package com.example.migrating;

import io.quorumlock.annotation.DistributedLock;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class ReportJob {

	// tag::shedlock-job-after[]
	@Scheduled(cron = "0 0 3 * * *")
	@DistributedLock("nightlyReport")
	public void nightlyReport() {
		writeReport();
	}
	// end::shedlock-job-after[]

	private void writeReport() {
		// Your own code
	}

}
