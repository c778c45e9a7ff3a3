package io.quorumlock.spring.autoconfigure;

import java.time.Duration;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests that each way to set a lease time that is too long leads to the same advice. */
class LongLeaseTimeTests {

	private static final String[] ADVICE = { "lock.restart-guard", "Leases renew themselves", "remove the lease time" };

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class, JdbcLockAutoConfiguration.class))
		.withPropertyValues("spring.application.name=shop", "lock.jdbc.url=jdbc:h2:mem:long-lease");

	@Test
	void annotation() {
		ApplicationContextRunner reports = this.runner.withBean(Reports.class);
		reports.run((context) -> assertThat(context).getFailure().hasMessageContainingAll(ADVICE));
		reports.withPropertyValues("lock.restart-guard=600s").run((context) -> assertThat(context).hasNotFailed());
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "lease-time=10m", "lease-time=1d", "locks.report.lease-time=10m", "leader.lease-time=10m" })
	void property(String property) {
		this.runner.withPropertyValues("lock.restart-guard=30s", "lock." + property)
			.run((context) -> assertThat(context).getFailure().hasMessageContainingAll(ADVICE));
	}

	@Test
	void request() {
		LeaseRequest request = LeaseRequest.of("report").withLeaseTime(Duration.ofMinutes(10));
		this.runner.run((context) -> assertThatIllegalArgumentException()
			.isThrownBy(() -> context.getBean(LockManager.class).acquire(request).close())
			.withMessageContainingAll(ADVICE));
	}

	static class Reports {

		@DistributedLock(name = "report", leaseTime = "10m")
		public void report() {
		}

	}

}
