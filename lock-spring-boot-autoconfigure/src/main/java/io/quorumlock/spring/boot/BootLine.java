package io.quorumlock.spring.boot;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Stops the start on a line of Spring Boot that this version does not know, before a
 * class can be missed.
 */
public final class BootLine implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	/** The auto-configuration of Spring Data Redis in Spring Boot 3.5. */
	public static final String REDIS_3 = "org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration";

	/** The same in Spring Boot 4. */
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

	/** Whether the application wants virtual threads, and the JDK has them. */
	public static boolean hasVirtualThreads(Environment environment) {
		return environment.getProperty("spring.threads.virtual.enabled", boolean.class, false)
				&& Runtime.version().feature() >= 21;
	}

	/**
	 * Whether Spring calls scheduled methods. Its constant for this name differs between
	 * the lines.
	 */
	public static boolean isScheduling(BeanFactory beans) {
		return beans.containsBean("org.springframework.scheduling.config.internalScheduledAnnotationProcessor")
				|| beans.containsBean("org.springframework.context.annotation.internalScheduledAnnotationProcessor");
	}

}
