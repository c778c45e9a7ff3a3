package com.example.service.none;

import com.example.service.Invoices;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * The two jobs, without locks.
 */
@Component
public class InvoiceJobs {

	private final Invoices invoices;

	InvoiceJobs(Invoices invoices) {
		this.invoices = invoices;
	}

	@Scheduled(cron = "${jobs.cron:0 0 3 * * *}")
	public void count() {
		this.invoices.countByPaid(false);
	}

	@Scheduled(cron = "${jobs.cron:0 0 3 * * *}")
	@Transactional
	public void cleanUp() {
		this.invoices.deleteByPaid(true);
	}

}
