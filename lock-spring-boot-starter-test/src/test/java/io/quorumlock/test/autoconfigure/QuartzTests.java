package io.quorumlock.test.autoconfigure;

import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.test.TestLocks;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.JobExecutionException;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.TriggerBuilder;
import org.quartz.impl.StdSchedulerFactory;
import org.quartz.listeners.JobListenerSupport;
import org.quartz.simpl.RAMJobStore;

import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for Quartz jobs, which Spring creates anew for each run. */
class QuartzTests extends JobListenerSupport {

	private final CompletableFuture<Thread> worker = new CompletableFuture<>();

	private final BlockingQueue<String> results = new LinkedBlockingQueue<>();

	private final RecordedLog log = new RecordedLog("io.quorumlock.spring.leader");

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(AutoConfigurations
		.of(AopAutoConfiguration.class, TestLocksAutoConfiguration.class, LockAutoConfiguration.class));

	@AfterEach
	void closeLog() {
		this.log.close();
	}

	@Test
	void leaderRunsTheJobFromItsFirstTriggerOnAndAFollowerSkipsIt() {
		on(RAMJobStore.class).run((context) -> {
			ready(context);
			fire(context);
			assertThat(this.results.take()).isEqualTo("ran");
			context.getBean(TestLocks.class).follow("reports");
			fire(context);
			assertThat(this.results.take()).isEqualTo("null");
			assertThat(this.log.warnings()).isEmpty();
		});
	}

	@Test
	void roleOfADeclaredJobIsKnownBeforeItsFirstRun() {
		this.runner.withBean(JobDetail.class, () -> JobBuilder.newJob(Report.class).build())
			.withPropertyValues("lock.leader.roles.reports.priority=1")
			.run((context) -> {
				ready(context);
				assertThat(context.getBean(TestLocks.class).leaderElection().roles()).containsExactly("reports");
				assertThat(this.log.warnings()).isEmpty();
			});
	}

	@Test
	void instanceWhoseSchedulerIsOffDoesNotCampaign() {
		this.runner.withBean(JobDetail.class, () -> JobBuilder.newJob(Report.class).build())
			.withBean(SwitchedOff.class)
			.run((context) -> {
				ready(context);
				assertThat(context.getBean(TestLocks.class).leaderElection().roles()).isEmpty();
			});
	}

	@Test
	void clusteredSchedulerCausesAWarningEvenOnTheLeader() {
		on(ClusteredStore.class).run((context) -> {
			ready(context);
			fire(context);
			assertThat(this.results.take()).isEqualTo("ran");
			assertThat(this.log.warnings()).singleElement().asString().contains("Report.execute", "clustered Quartz");
		});
	}

	@Test
	@RealTime
	void triggerDuringTheStartupWaitsForItsEnd() {
		on(RAMJobStore.class).run((context) -> {
			fire(context);
			Thread thread = this.worker.get();
			Await.until("the job waits", () -> thread.getState() == Thread.State.TIMED_WAITING);
			ready(context);
			assertThat(this.results.take()).isEqualTo("ran");
		});
	}

	@Test
	@RealTime
	void triggerDuringALongStartupCausesAWarning() {
		on(RAMJobStore.class).run((context) -> {
			fire(context);
			assertThat(this.results.take()).isEqualTo("null");
			assertThat(this.log.warnings()).singleElement().asString().contains("spring.quartz.startup-delay");
		});
	}

	private ApplicationContextRunner on(Class<?> store) {
		return this.runner.withBean(Scheduler.class, () -> scheduler(store),
				(definition) -> definition.setDestroyMethodName("shutdown"));
	}

	private Scheduler scheduler(Class<?> store) {
		Properties properties = new Properties();
		properties.setProperty("org.quartz.scheduler.instanceName", getName());
		properties.setProperty("org.quartz.threadPool.threadCount", "1");
		properties.setProperty("org.quartz.jobStore.class", store.getName());
		try {
			Scheduler scheduler = new StdSchedulerFactory(properties).getScheduler();
			scheduler.getListenerManager().addJobListener(this);
			return scheduler;
		}
		catch (SchedulerException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static void fire(ApplicationContext context) throws SchedulerException {
		Scheduler scheduler = context.getBean(Scheduler.class);
		// This is what Spring's SpringBeanJobFactory does
		scheduler.setJobFactory((fired, owner) -> context.getAutowireCapableBeanFactory()
			.createBean(fired.getJobDetail().getJobClass()));
		scheduler.scheduleJob(JobBuilder.newJob(Report.class).build(), TriggerBuilder.newTrigger().build());
		scheduler.start();
	}

	private static void ready(ApplicationContext context) {
		AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
	}

	@Override
	public String getName() {
		return "reports";
	}

	@Override
	public void jobToBeExecuted(JobExecutionContext context) {
		this.worker.complete(Thread.currentThread());
	}

	@Override
	public void jobWasExecuted(JobExecutionContext context, JobExecutionException failure) {
		this.results.add(String.valueOf((failure != null) ? failure : context.getResult()));
	}

	static class Report implements Job {

		@Override
		@LeaderOnly("reports")
		public void execute(JobExecutionContext context) {
			context.setResult("ran");
		}

	}

	/** Is like Spring's factory with {@code spring.quartz.auto-startup=false}. */
	static class SwitchedOff implements FactoryBean<Scheduler>, SmartLifecycle {

		@Override
		public Scheduler getObject() {
			throw new IllegalStateException("Nobody needs the scheduler");
		}

		@Override
		public Class<?> getObjectType() {
			return Scheduler.class;
		}

		@Override
		public boolean isAutoStartup() {
			return false;
		}

		@Override
		public void start() {
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

	}

	/** Claims to be shared by all instances. */
	public static class ClusteredStore extends RAMJobStore {

		@Override
		public boolean isClustered() {
			return true;
		}

	}

}
