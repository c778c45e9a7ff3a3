package com.example.demo;

import io.quorumlock.annotation.DistributedLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class ReportJob {

	private static final Logger logger = LoggerFactory.getLogger(ReportJob.class);

	@Scheduled(cron = "*/10 * * * * *")
	@DistributedLock("report")
	public void send() {
		logger.info("Sending the report");
	}

}
