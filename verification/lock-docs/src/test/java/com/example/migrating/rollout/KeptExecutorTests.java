package com.example.migrating.rollout;

import io.quorumlock.testkit.junit.RealTime;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.core.io.DefaultResourceLoader;

/**
 * Keeps ShedLock's {@code LockingTaskExecutor} in an application without
 * {@code shedlock-spring}, and replaces the provider.
 */
@RealTime
class KeptExecutorTests extends ShedLockRolloutContract {

	private final ClassLoader withoutAnnotations = new FilteredClassLoader("net.javacrumbs.shedlock.spring");

	@Override
	void configure(Stage stage, SpringApplicationBuilder application) {
		application.resourceLoader(new DefaultResourceLoader(this.withoutAnnotations))
			.sources(ExecutorJob.class)
			.properties("lock.shedlock.also=" + (stage == Stage.BOTH));
		if (stage != Stage.NEW) {
			application.sources(FormerProvider.class);
		}
	}

}
