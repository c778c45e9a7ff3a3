package com.example.service.shedlock;

import com.example.service.Invoices;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * The two jobs, locked by ShedLock.
 */
@Component
public class InvoiceJobs {

	private final Invoices invoices;

	InvoiceJobs(Invoices invoices) {
		this.invoices = invoices;
	}

	@Scheduled(cron = "${jobs.cron:0 0 3 * * *}")
	@SchedulerLock(name = "count")
	public void count() {
		this.invoices.countByPaid(false);
	}

	@Scheduled(cron = "${jobs.cron:0 0 3 * * *}")
	@SchedulerLock(name = "clean-up")
	@Transactional
	public void cleanUp() {
		this.invoices.deleteByPaid(true);
	}

}
