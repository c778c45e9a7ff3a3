package com.example.shop;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.Jobs;
import io.quorumlock.job.ScheduledRun;

import org.springframework.scheduling.annotation.Scheduled;

class Partners {

	private final Jobs jobs;

	Partners(Jobs jobs) {
		this.jobs = jobs;
	}

	// tag::due[]
	@Scheduled(cron = "0 0 23 * * *")
	@DistributedLock("daily-report")
	public void report() {
		send(LocalDate.ofInstant(ScheduledRun.current().dueAt(), ZoneId.systemDefault()));
	}
	// end::due[]

	@Scheduled(fixedDelay = 60_000)
	public void sync() {
		this.jobs.forEach("sync", tenantIds(), this::syncTenant);
	}

	// tag::permits[]
	@DistributedLock(name = "partner", permits = 3)
	public void forward(Order order) {
		send(order);
	}
	// end::permits[]

	List<String> tenantIds() {
		return List.of();
	}

	void syncTenant(String id) {
	}

	void send(Object message) {
	}

}
