package io.quorumlock.spring.autoconfigure.aot;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.LocksDisabledAutoConfiguration;
import io.quorumlock.spring.autoconfigure.etcd.EtcdLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.mongodb.MongoLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.store.NoStorePolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for properties that differ between the build and the run. The beans are decided
 * as ahead-of-time processing does it; {@code AheadOfTimeTests} runs the generated code.
 */
class FixedSettingsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			''                            | nodes=redis://:p1anted@a     | nodes
			''                            | nodes=datasource,redis://a   | nodes
			nodes=redis://a               | nodes=mongodb://:p1anted@a/b | nodes
			nodes=mongodb                 | nodes=etcd://a               | nodes
			nodes=mongodb                 | nodes=datasource,mongodb     | nodes
			nodes=redis://a               | ''                           | nodes
			nodes=redis://a               | jdbc.url=jdbc:h2:mem:p1anted | nodes
			nodes=datasource,redis://a    | nodes=redis://a              | nodes
			''                            | jdbc.url=jdbc:h2:mem:p1anted | jdbc.url
			''                            | enabled=off                  | enabled
			enabled=false                 | ''                           | enabled
			''                            | fence-transactions=true      | fence-transactions
			fence-transactions=false      | ''                           | fence-transactions
			mode=observe                  | ''                           | mode
			''                            | shedlock.also=true           | shedlock.also
			""")
	void otherBeansAreRefused(String build, String run, String property) {
		assertThatExceptionOfType(InvalidLockPropertyException.class).isThrownBy(() -> start(true, build, run))
			.withMessageStartingWith("Property 'lock." + property + "'")
			.withMessageContaining("ahead of time")
			.withMessageNotContaining("p1anted");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			true  | ''                     | nodes=datasource enabled=yes mode=ENFORCE audit.type=memory
			true  | nodes=redis://a        | nodes=redis://b,redis://c,redis://d fence-transactions=false
			true  | jdbc.url=jdbc:h2:mem:a | jdbc.url=jdbc:h2:mem:b
			true  | nodes=mongodb          | nodes=mongodb://a,b/shop
			false | nodes=etcd://a         | nodes=etcds://b,etcds://c
			true  | enabled=false          | enabled=false nodes=redis://a
			false | ''                     | nodes=redis://a fence-transactions=true
			""")
	void sameBeansAreAccepted(boolean hasDataSource, String build, String run) {
		start(hasDataSource, build, run);
	}

	@Test
	void lightStarterWithoutAStoreFixesNoStore(@TempDir Path jar) throws IOException {
		Path marker = jar.resolve(NoStorePolicy.LIGHT_STARTER);
		Files.createDirectories(marker.getParent());
		Files.createFile(marker);
		try (URLClassLoader loader = new URLClassLoader(new URL[] { jar.toUri().toURL() }, getClass().getClassLoader());
				AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			context.setClassLoader(loader);
			context.register(LockAutoConfiguration.class);
			context.refreshForAotProcessing(new RuntimeHints());
			assertThat(context.containsBeanDefinition("io.quorumlock.lockNodes")).isTrue();
			FixedSettings settings = new FixedSettings(context.getBeanFactory(), context.getEnvironment());
			assertThat(settings.built()).isEqualTo(settings.wanted());
		}
	}

	private static void start(boolean hasDataSource, String build, String run) {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			properties(build).applyTo(context);
			if (hasDataSource) {
				context.registerBean(DriverManagerDataSource.class);
			}
			context.register(Application.class);
			context.refreshForAotProcessing(new RuntimeHints());
			Map<String, String> built = new FixedSettings(context.getBeanFactory(), context.getEnvironment()).built();
			context.getEnvironment().getPropertySources().remove("test");
			properties(run).applyTo(context.getEnvironment());
			FixedSettingsCheck.register(context.getBeanFactory(), built);
			context.getBeanFactory()
				.getBean("io.quorumlock.lockFixedSettingsCheck", BeanFactoryPostProcessor.class)
				.postProcessBeanFactory(context.getBeanFactory());
		}
	}

	private static TestPropertyValues properties(String pairs) {
		return pairs.isEmpty() ? TestPropertyValues.empty()
				: TestPropertyValues.of(("lock." + pairs.replace(" ", " lock.")).split(" "));
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ JdbcLockAutoConfiguration.class, RedisLockAutoConfiguration.class,
			MongoLockAutoConfiguration.class, EtcdLockAutoConfiguration.class, LockAutoConfiguration.class,
			LocksDisabledAutoConfiguration.class })
	static class Application {

	}

}
