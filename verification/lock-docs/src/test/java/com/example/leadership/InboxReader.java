package com.example.leadership;

import io.quorumlock.Lease;
import io.quorumlock.annotation.LeaderOnly;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class InboxReader {

	private static final Logger logger = LoggerFactory.getLogger(InboxReader.class);

	@LeaderOnly("inbox")
	@Scheduled(fixedDelay = 5000)
	public void read() {
		logger.info("Reading the inbox in term {}", Lease.current().fencingToken().value());
	}

}
