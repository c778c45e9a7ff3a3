package com.example.service.quorum;

import com.example.service.Invoices;
import io.quorumlock.annotation.DistributedLock;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * The two jobs, locked by this library.
 */
@Component
public class InvoiceJobs {

	private final Invoices invoices;

	InvoiceJobs(Invoices invoices) {
		this.invoices = invoices;
	}

	@Scheduled(cron = "${jobs.cron:0 0 3 * * *}")
	@DistributedLock("count")
	public void count() {
		this.invoices.countByPaid(false);
	}

	@Scheduled(cron = "${jobs.cron:0 0 3 * * *}")
	@DistributedLock("clean-up")
	@Transactional
	public void cleanUp() {
		this.invoices.deleteByPaid(true);
	}

}
