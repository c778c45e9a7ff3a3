package io.quorumlock.test.autoconfigure;

import java.time.Duration;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.test.TestLocks;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for an application whose tests JUnit runs in parallel. */
class ParallelExecutionTests {

	private static final String PARALLEL = "junit.jupiter.execution.parallel.";

	@Test
	void testsDoNotReleaseTheLocksOfEachOther() {
		LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
			.selectors(DiscoverySelectors.selectClass(Orders.class), DiscoverySelectors.selectClass(Refunds.class))
			.configurationParameter(PARALLEL + "enabled", "true")
			.configurationParameter(PARALLEL + "mode.default", "concurrent")
			.configurationParameter(PARALLEL + "config.strategy", "fixed")
			.configurationParameter(PARALLEL + "config.fixed.parallelism", "4")
			.build();
		SummaryGeneratingListener results = new SummaryGeneratingListener();
		LauncherFactory.create().execute(request, results);
		assertThat(results.getSummary().getTestsFailedCount()).isZero();
		assertThat(results.getSummary().getTestsSucceededCount()).isEqualTo(40);
	}

	@SpringBootTest(classes = AutoConfigureTestLocksTests.Application.class)
	@AutoConfigureTestLocks
	static class Orders {

		@RepeatedTest(20)
		void keepsItsLock(@Autowired TestLocks locks) throws Exception {
			Lease lease = locks.lockManager().acquire(LeaseRequest.of("orders", Thread.currentThread().getName()));
			for (int i = 0; i < 10; i++) {
				locks.advance(Duration.ofMillis(10));
			}
			assertThat(lease.isHeld()).isTrue();
		}

	}

	/** Inherits the annotation, and shares the application context. */
	static class Refunds extends Orders {

	}

}
