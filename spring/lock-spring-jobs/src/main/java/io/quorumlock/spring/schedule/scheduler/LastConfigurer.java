package io.quorumlock.spring.schedule.scheduler;

import io.quorumlock.spring.boot.BootVersion;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

/** Gives access to Spring's scheduler after the application has configured it. */
public final class LastConfigurer {

	private static final String NAME = "io.quorumlock.lockSchedulingConfigurer";

	private LastConfigurer() {
	}

	/**
	 * Registers a configurer, which must happen once all singletons exist. Spring applies
	 * unordered configurers in the order of their registration, so no other configurer
	 * can replace the scheduler afterwards.
	 * @return {@code false} if scheduling is not enabled
	 */
	public static boolean register(ConfigurableListableBeanFactory beans, SchedulingConfigurer configurer) {
		boolean isScheduling = BootVersion.isScheduling(beans);
		if (isScheduling) {
			beans.registerSingleton(NAME, configurer);
		}
		return isScheduling;
	}

}
