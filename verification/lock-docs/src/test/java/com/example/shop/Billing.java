package com.example.shop;

import java.util.List;

import io.quorumlock.job.JobName;
import io.quorumlock.job.Jobs;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
class Billing {

	private final Jobs jobs;

	private final Accounts accounts = new Accounts();

	Billing(Jobs jobs) {
		this.jobs = jobs;
	}

	// tag::named-items[]
	@Scheduled(cron = "0 0 1 * * *")
	@JobName("billing")
	public void billAll() {
		this.jobs.forEach("bill", this.accounts.findIds(), this.accounts::bill);
	}
	// end::named-items[]

	static class Accounts {

		List<Long> findIds() {
			return List.of();
		}

		void bill(Long id) {
		}

	}

}
