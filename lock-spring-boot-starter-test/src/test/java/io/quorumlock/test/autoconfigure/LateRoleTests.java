package io.quorumlock.test.autoconfigure;

import java.util.function.Supplier;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.test.TestLocks;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for the roles of objects whose class no bean definition shows. */
class LateRoleTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(AutoConfigurations
		.of(AopAutoConfiguration.class, TestLocksAutoConfiguration.class, LockAutoConfiguration.class));

	@Test
	void firstCallOfAnObjectWithoutADefinitionRuns() {
		this.runner.run((context) -> {
			ready(context);
			assertThat(context.getAutowireCapableBeanFactory().createBean(Report.class).get()).isEqualTo("ran");
		});
	}

	@Test
	void roleOfAnObjectFromTheStartupIsWonWhenTheApplicationIsReady() {
		this.runner.withUserConfiguration(EarlyObject.class).run((context) -> {
			assertThat(context.getBean(TestLocks.class).leaderElection().leadership("reports").isLeader()).isFalse();
			ready(context);
			assertThat(context.getBean(TestLocks.class).leaderElection().leadership("reports").isLeader()).isTrue();
		});
	}

	@Test
	void lazyBeanBehindAnInterfaceRuns() {
		this.runner.withUserConfiguration(LazyBean.class).run((context) -> {
			ready(context);
			assertThat(context.getBean("report", Supplier.class).get()).isEqualTo("ran");
		});
	}

	@Test
	void instanceThatMayNotLeadDoesNotCampaign() {
		this.runner.withPropertyValues("lock.leader.enabled=false").run((context) -> {
			ready(context);
			assertThat(context.getAutowireCapableBeanFactory().createBean(Report.class).get()).isNull();
		});
	}

	@Test
	void runOnGrantCausesAWarningUnlessTheObjectIsABean() {
		try (RecordedLog log = new RecordedLog("io.quorumlock.spring.leader")) {
			this.runner.withBean(Outbox.class).run((context) -> assertThat(log.warnings()).isEmpty());
			this.runner.run((context) -> context.getAutowireCapableBeanFactory().createBean(Outbox.class));
			assertThat(log.warnings()).singleElement().asString().contains("Outbox.send() is not called");
		}
	}

	@Test
	void applicationWithoutAStoreStillStarts() {
		this.runner.run((context) -> {
			context.getBean(TestLocks.class).lockManager().engine().store().markMissing(IllegalStateException::new);
			try (RecordedLog log = new RecordedLog("io.quorumlock.spring")) {
				context.getAutowireCapableBeanFactory().createBean(Report.class);
				ready(context);
				assertThat(log.warnings()).singleElement().asString().contains("Report never run", "Add a store");
			}
		});
	}

	private static void ready(ApplicationContext context) {
		AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
	}

	static class Report implements Supplier<String> {

		@Override
		@LeaderOnly("reports")
		public String get() {
			return "ran";
		}

	}

	static class Outbox {

		@LeaderOnly(runOnGrant = true)
		public void send() {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class EarlyObject {

		EarlyObject(AutowireCapableBeanFactory beans) {
			beans.initializeBean(new Report(), "report");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class LazyBean {

		@Bean
		@Lazy
		Supplier<String> report() {
			return new Report();
		}

	}

}
