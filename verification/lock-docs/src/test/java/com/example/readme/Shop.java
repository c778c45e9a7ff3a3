package com.example.readme;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeadershipGranted;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

// tag::readme[]
@Service
public class Shop {

	private static final Logger logger = LoggerFactory.getLogger(Shop.class);

	// Calls for the same order take turns, and other orders do not wait
	@DistributedLock(name = "payments", key = "#orderId")
	public void pay(long orderId) {
		logger.info("Paying order {}", orderId);
	}

	// One elected instance does this work, and another takes over if it stops
	@LeaderOnly("inbox")
	@Scheduled(fixedDelay = 5000)
	public void readInbox() {
		logger.info("Reading the inbox");
	}

	@EventListener
	public void onElected(LeadershipGranted event) {
		logger.info("Leading {} in term {}", event.role(), event.term());
	}

}
// end::readme[]
