package com.example.guides;

import io.quorumlock.annotation.DistributedLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Catalog {

	private static final Logger logger = LoggerFactory.getLogger(Catalog.class);

	@Scheduled(cron = "0 0 * * * *")
	@DistributedLock("catalog")
	public void refresh() {
		logger.info("Refreshing the catalog");
	}

}
