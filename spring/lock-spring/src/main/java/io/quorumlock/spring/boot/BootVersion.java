package io.quorumlock.spring.boot;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Makes the application fail early, with a clear message, on an unsupported version of
 * Spring Boot. Otherwise it would fail later with a missing class. This class also hides
 * some differences between the supported release lines, 3.5 and 4.
 */
public final class BootVersion implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	/** The auto-configuration of Spring Data Redis in Spring Boot 3.5. */
	public static final String REDIS_3 = "org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration";

	/** The auto-configuration of Spring Data Redis in Spring Boot 4. */
	public static final String REDIS_4 = "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration";

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		require(SpringBootVersion.getVersion());
	}

	static void require(@Nullable String version) {
		if (version != null && !version.startsWith("3.5.") && !version.startsWith("4.")) {
			throw new IllegalStateException(
					"lock-spring-boot-starter runs on Spring Boot 3.5 and 4.x, but this application has " + version
							+ ": "
							+ (version.matches("[1-3]\\..*") ? "update Spring Boot to 3.5" : "update the starter"));
		}
	}

	/** Returns whether the application has enabled virtual threads. */
	public static boolean hasVirtualThreads(Environment environment) {
		return environment.getProperty("spring.threads.virtual.enabled", boolean.class, false);
	}

	/**
	 * Returns whether scheduling is enabled. The name of Spring's post-processor bean
	 * differs between the supported versions, so both names are tried.
	 */
	public static boolean isScheduling(BeanFactory beans) {
		return beans.containsBean("org.springframework.scheduling.config.internalScheduledAnnotationProcessor")
				|| beans.containsBean("org.springframework.context.annotation.internalScheduledAnnotationProcessor");
	}

}
