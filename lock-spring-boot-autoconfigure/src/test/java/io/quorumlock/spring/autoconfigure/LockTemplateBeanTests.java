package io.quorumlock.spring.autoconfigure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import com.example.template.UsesTemplate;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockPolicyException;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.lock.LockWouldHaveBlocked;
import io.quorumlock.template.LockTemplate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests when the template exists, and how it follows the settings. */
class LockTemplateBeanTests {

	private static final LeaseRequest REQUEST = LeaseRequest.of("account");

	private final ApplicationContextRunner withoutStore = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class, LocksDisabledAutoConfiguration.class));

	private final ApplicationContextRunner runner = this.withoutStore.withBean(UsesTemplate.class)
		.withBean(FakeLockManager.class);

	private final Warnings warnings = new Warnings("io.quorumlock");

	@AfterEach
	void stop() {
		this.warnings.close();
	}

	@Test
	void templateThatNobodyUsesNeedsNoStore() {
		this.withoutStore
			.run((context) -> assertThat(context).hasSingleBean(LockTemplate.class).doesNotHaveBean(LockManager.class));
	}

	@Test
	void templateThatIsUsedNeedsAStore() {
		this.withoutStore.withBean(UsesTemplate.class)
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining(NoSuchBeanDefinitionException.class.getName())
				.hasStackTraceContaining("LockManager"));
	}

	@Test
	void templateOfTheApplicationNeedsNoStore() {
		this.withoutStore.withBean(UsesTemplate.class)
			.withBean(LockTemplate.class, LockTemplate::withoutLocks)
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(LockTemplate.class));
	}

	@Test
	void nameOfLock4jsBeanIsFree() {
		this.runner.withBean("lockTemplate", String.class, () -> "Lock4j")
			.run((context) -> assertThat(context).hasSingleBean(LockTemplate.class)
				.getBean("lockTemplate")
				.isEqualTo("Lock4j"));
	}

	@Test
	void blocksRunWithoutLocksIfLocksAreOff() {
		this.withoutStore.withBean(UsesTemplate.class).withPropertyValues("lock.enabled=false").run((context) -> {
			LockTemplate locks = context.getBean(UsesTemplate.class).locks();
			assertThat(locks.tryExecute(REQUEST, (lease) -> lease.fencingToken().value())).contains(1L);
			assertThat(locks.tryRun(REQUEST, () -> locks.run(REQUEST, Thread::yield))).isTrue();
			assertThat(this.warnings.messages()).singleElement().asString().contains("LockTemplate", "no LockManager");
		});
	}

	@Test
	void blocksRunWithoutTheirLockInObserveMode() {
		List<Object> events = new ArrayList<>();
		try (LockingApplication application = new LockingApplication(
				(context) -> context.addApplicationListener(ApplicationListener.forPayload(events::add)),
				"lock.mode=observe", "lock.policy.names=account"); Lease other = application.holdElsewhere(REQUEST)) {
			LockTemplate locks = application.template();
			assertThat(locks.tryExecute(REQUEST.withWaitTime(Duration.ofHours(1)), Lease::isHeld)).contains(false);
			assertThat(locks.tryExecute(LeaseRequest.of("unknown"), Lease::isHeld)).contains(false);
			assertThat(locks.tryExecute(LeaseRequest.of("account", "free"), Lease::isHeld)).contains(other.isHeld());
		}
		assertThat(events).filteredOn(LockWouldHaveBlocked.class::isInstance).hasSize(2);
		assertThat(this.warnings.messages()).anyMatch((line) -> line.contains("LockTemplate, whereas LockManager"));
	}

	@Test
	void timesForTheTemplateAreNotTakenForATypo() {
		this.runner.withPropertyValues("lock.locks.account.wait-time=1s")
			.run((context) -> assertThat(this.warnings.messages()).isEmpty());
		this.withoutStore.withPropertyValues("lock.locks.account.wait-time=1s")
			.run((context) -> assertThat(this.warnings.messages()).singleElement()
				.asString()
				.contains("lock.locks.account"));
	}

	@Test
	void invalidTimeFailsTheStart() {
		this.runner.withPropertyValues("lock.locks.account.max-hold=0")
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("lock.locks.account.max-hold"));
	}

	@Test
	void policyAppliesToALockManagerOfTheApplication() {
		this.runner.withPropertyValues("lock.policy.max-wait-time=10s")
			.run((context) -> assertThatExceptionOfType(LockPolicyException.class)
				.isThrownBy(() -> context.getBean(LockTemplate.class)
					.run(REQUEST.withWaitTime(Duration.ofMinutes(1)), Thread::yield)));
	}

	@Test
	void beanCanStillLockWhileItIsDestroyed() {
		LockingApplication application = new LockingApplication((context) -> context.register(LocksAtTheEnd.class));
		LocksAtTheEnd bean = application.context.getBean(LocksAtTheEnd.class);
		application.close();
		assertThat(bean.hasRun).isTrue();
	}

	static class LocksAtTheEnd implements AutoCloseable {

		private final LockTemplate locks;

		private boolean hasRun;

		LocksAtTheEnd(LockTemplate locks) {
			this.locks = locks;
		}

		@Override
		public void close() {
			this.hasRun = this.locks.tryRun(REQUEST, Thread::yield);
		}

	}

}
