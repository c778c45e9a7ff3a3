package io.quorumlock.verification.jobs.scheduler;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

import io.quorumlock.verification.jobs.scheduler.Probe.Surroundings;

import org.springframework.boot.task.SimpleAsyncTaskSchedulerCustomizer;
import org.springframework.boot.task.ThreadPoolTaskSchedulerCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.concurrent.DelegatingSecurityContextScheduledExecutorService;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.scheduling.DelegatingSecurityContextTaskScheduler;

/**
 * The ways in which applications configure their scheduler, each with what a job gets
 * from it.
 */
enum Setup {

	/** Spring Boot's scheduler, with a customizer. */
	BOOT("scheduling", true, null, true),

	/** Spring Boot's scheduler, which finds a {@code TaskDecorator} bean. */
	DECORATOR_BEAN("scheduling", true, null, true),

	/** A second scheduler, which the methods name in their annotation. */
	QUALIFIER("reports", true, null, true),

	/** A scheduler that a {@code SchedulingConfigurer} sets. */
	CONFIGURER("configured", true, null, true),

	/** The same, by an auto-configuration that follows ours. */
	LATER_CONFIGURER("later", true, null, true),

	/** Spring Security's wrapper of a scheduler, as the only scheduler bean. */
	SECURITY_SCHEDULER("secured", false, "batch", true),

	/** Spring Security's wrapper of an executor, which a configurer sets. */
	SECURITY_EXECUTOR("secured", false, "batch", false),

	/** The single thread that Spring creates if it finds no scheduler. */
	NO_SCHEDULER_BEAN("pool-thread", false, null, false),

	/** A scheduler that starts a thread for each run. */
	THREAD_PER_RUN("simple", true, null, true),

	/** Spring Boot's scheduler for virtual threads. */
	VIRTUAL_THREADS("scheduling", true, null, true);

	private static final SecurityContext BATCH = new SecurityContextImpl(new TestingAuthenticationToken("batch", ""));

	private final String threads;

	private final boolean decorated;

	private final String user;

	private final boolean handlesErrors;

	Setup(String threads, boolean decorated, String user, boolean handlesErrors) {
		this.threads = threads;
		this.decorated = decorated;
		this.user = user;
		this.handlesErrors = handlesErrors;
	}

	Surroundings surroundings() {
		return new Surroundings(this.threads, this == VIRTUAL_THREADS, this.decorated, this.user, true);
	}

	/** Whether the probe is the scheduler's {@code ErrorHandler}. */
	boolean handlesErrors() {
		return this.handlesErrors;
	}

	String[] properties() {
		return new String[] { "test.scheduler=" + ((this == QUALIFIER) ? "reports" : ""),
				"spring.threads.virtual.enabled=" + (this == VIRTUAL_THREADS) };
	}

	void addBeans(GenericApplicationContext context, Probe probe) {
		switch (this) {
			case BOOT -> context.registerBean(ThreadPoolTaskSchedulerCustomizer.class, () -> (scheduler) -> {
				scheduler.setTaskDecorator(Probe::decorate);
				scheduler.setErrorHandler(probe::handleError);
			});
			case DECORATOR_BEAN, VIRTUAL_THREADS -> {
				context.registerBean(TaskDecorator.class, () -> Probe::decorate);
				context.registerBean(ThreadPoolTaskSchedulerCustomizer.class,
						() -> (scheduler) -> scheduler.setErrorHandler(probe::handleError));
				context.registerBean(SimpleAsyncTaskSchedulerCustomizer.class,
						() -> (scheduler) -> scheduler.setErrorHandler(probe::handleError));
			}
			case QUALIFIER -> {
				context.registerBean("taskScheduler", ThreadPoolTaskScheduler.class);
				context.registerBean("reports", ThreadPoolTaskScheduler.class, () -> pool(probe));
			}
			case CONFIGURER -> {
				context.registerBean("taskScheduler", ThreadPoolTaskScheduler.class);
				context.registerBean("configured", ThreadPoolTaskScheduler.class, () -> pool(probe));
				context.registerBean(SchedulingConfigurer.class,
						() -> (registrar) -> registrar.setScheduler(context.getBean("configured")));
			}
			case LATER_CONFIGURER -> context.registerBean("taskScheduler", ThreadPoolTaskScheduler.class);
			case SECURITY_SCHEDULER -> {
				context.registerBean("secured", ThreadPoolTaskScheduler.class, () -> {
					ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
					scheduler.setErrorHandler(probe::handleError);
					return scheduler;
				});
				context.registerBean("taskScheduler", TaskScheduler.class,
						() -> new DelegatingSecurityContextTaskScheduler(
								context.getBean("secured", TaskScheduler.class), BATCH));
			}
			case SECURITY_EXECUTOR -> {
				context
					.registerBean("secured", ScheduledExecutorService.class,
							() -> new DelegatingSecurityContextScheduledExecutorService(Executors
								.newSingleThreadScheduledExecutor(new CustomizableThreadFactory("secured-")), BATCH),
							(definition) -> definition.setDestroyMethodName("shutdownNow"));
				context.registerBean(SchedulingConfigurer.class,
						() -> (registrar) -> registrar.setScheduler(context.getBean("secured")));
			}
			case THREAD_PER_RUN -> context.registerBean(SimpleAsyncTaskScheduler.class, () -> {
				SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();
				scheduler.setThreadNamePrefix("simple-");
				scheduler.setTaskDecorator(Probe::decorate);
				scheduler.setErrorHandler(probe::handleError);
				return scheduler;
			});
			case NO_SCHEDULER_BEAN -> {
			}
		}
	}

	/** Creates a scheduler whose threads are named after its bean. */
	private static ThreadPoolTaskScheduler pool(Probe probe) {
		ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
		scheduler.setTaskDecorator(Probe::decorate);
		scheduler.setErrorHandler(probe::handleError);
		return scheduler;
	}

	@Configuration(proxyBeanMethods = false)
	static class LaterConfigurer {

		@Bean
		ThreadPoolTaskScheduler later(Probe probe) {
			return pool(probe);
		}

		@Bean
		SchedulingConfigurer laterConfigurer(ThreadPoolTaskScheduler later) {
			return (registrar) -> registrar.setScheduler(later);
		}

	}

}
