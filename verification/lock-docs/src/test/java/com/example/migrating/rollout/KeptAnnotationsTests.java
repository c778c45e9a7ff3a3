package com.example.migrating.rollout;

import io.quorumlock.testkit.junit.RealTime;

import org.springframework.boot.builder.SpringApplicationBuilder;

/** Keeps {@code @SchedulerLock}, and replaces the provider. */
@RealTime
class KeptAnnotationsTests extends ShedLockRolloutContract {

	@Override
	void configure(Stage stage, SpringApplicationBuilder application) {
		application.sources(Annotations.class, AnnotatedJob.class)
			.properties("lock.shedlock.also=" + (stage == Stage.BOTH));
		if (stage != Stage.NEW) {
			application.sources(FormerProvider.class);
		}
	}

}
