package com.example.jobs;

import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.quorumlock.job.Jobs;
import io.quorumlock.job.ScheduledJob;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.stereotype.Component;

@Component
class TenantJobs {

	private static final Logger logger = LoggerFactory.getLogger(TenantJobs.class);

	private final Jobs jobs;

	private final Tenants tenants;

	private final Billing billing;

	// tag::follow-tenants[]
	private final Map<String, ScheduledJob> scheduled = new HashMap<>();

	@Scheduled(fixedDelayString = "1m")
	public synchronized void followTenants() {
		Set<String> removed = new HashSet<>(this.scheduled.keySet());
		for (Tenant tenant : this.tenants.findAll()) {
			removed.remove(tenant.id());
			try {
				this.scheduled.put(tenant.id(), schedule(tenant));
			}
			catch (IllegalArgumentException ex) {
				logger.error("Tenant {} has an invalid schedule", tenant.id(), ex);
			}
		}
		removed.forEach((id) -> this.scheduled.remove(id).cancel());
	}
	// end::follow-tenants[]

	TenantJobs(Jobs jobs, Tenants tenants, Billing billing) {
		this.jobs = jobs;
		this.tenants = tenants;
		this.billing = billing;
	}

	// tag::schedule[]
	private ScheduledJob schedule(Tenant tenant) {
		CronTrigger trigger = new CronTrigger(tenant.cron(), ZoneOffset.UTC);
		return this.jobs.schedule("billing", tenant.id(), trigger, () -> this.billing.bill(tenant));
	}
	// end::schedule[]

	record Tenant(String id, String cron) {
	}

	interface Tenants {

		List<Tenant> findAll();

	}

	interface Billing {

		void bill(Tenant tenant);

	}

}
