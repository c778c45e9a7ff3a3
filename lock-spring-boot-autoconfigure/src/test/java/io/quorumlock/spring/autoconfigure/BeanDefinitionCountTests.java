package io.quorumlock.spring.autoconfigure;

import java.util.ArrayList;
import java.util.List;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Holds the number of bean definitions that the library adds to a usual service, because
 * each of them slows down its start. The service is like that of the footprint benchmark.
 */
class BeanDefinitionCountTests {

	private static final int LIMIT = 62;

	private final WebApplicationContextRunner service = new WebApplicationContextRunner()
		.withClassLoader(new FilteredClassLoader("io.lettuce", "com.mongodb", "org.springframework.data",
				"org.springframework.kafka", "org.springframework.amqp", "org.springframework.jms",
				"org.springframework.web.reactive", "org.springframework.test", "redis.clients"))
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, DataSourceAutoConfiguration.class,
				ConfigurationPropertiesAutoConfiguration.class))
		.withBean(SimpleMeterRegistry.class);

	@Test
	void libraryAddsFewDefinitionsToAServiceOnADatabase() {
		Class<?>[] library = ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((name) -> name.startsWith("io.quorumlock."))
			.map((name) -> ClassUtils.resolveClassName(name, null))
			.toArray(Class<?>[]::new);
		this.service.run((without) -> this.service.withConfiguration(AutoConfigurations.of(library)).run((with) -> {
			List<String> added = new ArrayList<>(List.of(with.getBeanDefinitionNames()));
			added.removeAll(List.of(without.getBeanDefinitionNames()));
			assertThat(added)
				.contains("io.quorumlock.lockTransactionFence", "lockHealthContributor", "io.quorumlock.lockMetrics")
				.hasSizeLessThanOrEqualTo(LIMIT);
		}));
	}

}
