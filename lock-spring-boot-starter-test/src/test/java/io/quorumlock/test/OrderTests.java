package io.quorumlock.test;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockOrderPolicy;
import io.quorumlock.LockPolicyException;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.test.autoconfigure.TestLocksAutoConfiguration;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests what {@link TestLocks} does about locks that are taken in opposite orders.
 */
class OrderTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(TestLocksAutoConfiguration.class, LockAutoConfiguration.class));

	@Test
	void existingTestsKeepPassing() throws InterruptedException {
		try (TestLocks locks = TestLocks.create()) {
			assertThat(invert(locks)).isTrue();
		}
		this.runner.run((context) -> assertThat(invert(context.getBean(TestLocks.class))).isTrue());
	}

	@Test
	void refusesEvenAfterAReset() {
		try (TestLocks locks = TestLocks.create(LockOrderPolicy.REFUSE)) {
			assertRefuses(locks);
		}
		this.runner.withPropertyValues("lock.policy.order=refuse")
			.run((context) -> assertRefuses(context.getBean(TestLocks.class)));
	}

	private static void assertRefuses(TestLocks locks) {
		assertThatExceptionOfType(LockPolicyException.class).isThrownBy(() -> invert(locks))
			.withMessageContaining("'prices' before 'stock' at " + OrderTests.class.getName());
		assertThat(locks.held()).isEmpty();
	}

	private static boolean invert(TestLocks locks) throws InterruptedException {
		nest(locks.lockManager(), "stock", "prices");
		locks.reset();
		return nest(locks.lockManager(), "prices", "stock");
	}

	private static boolean nest(LockManager locks, String outer, String inner) throws InterruptedException {
		return locks.execute(LeaseRequest.of(outer), (lease) -> locks.execute(LeaseRequest.of(inner), Lease::isHeld));
	}

}
