package com.example.jobs;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.example.jobs.TenantJobs.Tenant;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.job.Jobs;
import io.quorumlock.test.TestLocks;
import io.quorumlock.test.autoconfigure.AutoConfigureTestLocks;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Runs the jobs of the tenants with the test starter, as the page on testing says. */
@SpringBootTest(classes = { TenantJobs.class, SchedulingSetup.class, TenantJobsTests.Table.class })
@EnableAutoConfiguration
@AutoConfigureTestLocks
class TenantJobsTests {

	private static final String SELDOM = "0 0 1 29 2 *";

	private static final Duration WAIT = Duration.ofMinutes(5);

	@Autowired
	private Jobs jobs;

	@Autowired
	private Table table;

	@Autowired
	private TenantJobs tenantJobs;

	@Test
	void jobsFollowTheTable() {
		setTenants(new Tenant("a", SELDOM), new Tenant("b", SELDOM));
		this.jobs.runAndWait("billing@a", WAIT);
		assertThat(this.table.billed).contains("a").doesNotContain("b");
		setTenants(new Tenant("broken", "0 0 25 * * *"), new Tenant("b", "* * * * * *"));
		assertThatIllegalArgumentException().isThrownBy(() -> this.jobs.run("billing@a"));
		Await.until("the new schedule applies", () -> this.table.billed.contains("b"));
	}

	@Test
	void jobDoesNotRunBesideAnotherInstance(@Autowired TestLocks locks) {
		setTenants(new Tenant("c", SELDOM));
		locks.holdElsewhere("billing", "c");
		assertThatExceptionOfType(LockNotAcquiredException.class)
			.isThrownBy(() -> this.jobs.runAndWait("billing@c", WAIT));
		assertThat(this.table.billed).doesNotContain("c");
	}

	private void setTenants(Tenant... tenants) {
		this.table.tenants = List.of(tenants);
		this.tenantJobs.followTenants();
	}

	static class Table implements TenantJobs.Tenants, TenantJobs.Billing {

		private final Set<String> billed = ConcurrentHashMap.newKeySet();

		private volatile List<Tenant> tenants = List.of();

		@Override
		public List<Tenant> findAll() {
			return this.tenants;
		}

		@Override
		public void bill(Tenant tenant) {
			this.billed.add(tenant.id());
		}

	}

}
