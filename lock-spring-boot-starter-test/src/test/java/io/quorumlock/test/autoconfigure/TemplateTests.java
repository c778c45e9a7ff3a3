package io.quorumlock.test.autoconfigure;

import java.time.Duration;

import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.test.TestLocks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests that a test controls the locks of the template, with and without Spring. */
@Tag("gate")
class TemplateTests {

	private static final LeaseRequest ORDER = LeaseRequest.of("orders", "42").withWaitTime(Duration.ofHours(1));

	@Test
	void inAnApplication() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(TestLocksAutoConfiguration.class, LockAutoConfiguration.class))
			.run((context) -> check(context.getBean(TestLocks.class), context.getBean(LockTemplate.class)));
	}

	@Test
	void withoutSpring() {
		try (TestLocks locks = TestLocks.create()) {
			check(locks, locks.lockTemplate());
		}
	}

	private static void check(TestLocks locks, LockTemplate template) {
		assertThat(template.tryExecute(ORDER, (lease) -> locks.isHeld("orders/42"))).contains(true);
		assertThatExceptionOfType(LeaseLostException.class)
			.isThrownBy(() -> template.run(ORDER, () -> locks.lose("orders/42")));
		locks.holdElsewhere("orders/42");
		assertThat(template.tryRun(ORDER, Thread::yield)).isFalse();
		assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> template.run(ORDER, Thread::yield));
	}

}
