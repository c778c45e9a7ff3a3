package io.quorumlock.spring.autoconfigure;

import java.util.List;
import java.util.stream.Stream;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorumlock.Lease;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.autoconfigure.FormerNames.HomeMade;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;

import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.NameMatchMethodPointcut;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableWebApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests that the names of beans belong to the application, and that the former names of
 * the library's beans work while the application does not use them.
 */
class BeanNamesTests {

	private static final String PREFIX = "io.quorumlock.";

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, DataSourceAutoConfiguration.class))
		.withConfiguration(AutoConfigurations.of(ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((name) -> name.startsWith(PREFIX))
			.map((name) -> ClassUtils.resolveClassName(name, null))
			.toArray(Class<?>[]::new)))
		.withPropertyValues(TestTimeouts.properties())
		.withPropertyValues("lock.nodes=datasource", "lock.audit.type=memory",
				"management.endpoints.web.exposure.include=*", "management.endpoints.access.default=UNRESTRICTED")
		.withBean(SimpleMeterRegistry.class)
		.withBean(Orders.class);

	@Test
	void componentsMayHaveEachFormerName() {
		this.runner.withUserConfiguration(Components.class).run(this::assertLocksBesideComponents);
	}

	@Test
	void laterAutoConfigurationMayUseEachFormerName() {
		this.runner.withConfiguration(AutoConfigurations.of(Components.class)).run(this::assertLocksBesideComponents);
	}

	@Test
	void registryPostProcessorMayUseEachFormerName() {
		this.runner.withBean(BeanDefinitionRegistryPostProcessor.class, () -> FormerNames::register)
			.run(this::assertLocksBesideComponents);
	}

	@Test
	void unrelatedComponentsReplaceNothingIfOverridingIsAllowed() {
		this.runner.withAllowBeanDefinitionOverriding(true)
			.withConfiguration(AutoConfigurations.of(Components.class))
			.run(this::assertLocksBesideComponents);
	}

	@Test
	void componentsOfAParentContextAreNotHidden() {
		new ApplicationContextRunner().withUserConfiguration(Components.class)
			.run((parent) -> this.runner.withParent(parent).run(this::assertLocksBesideComponents));
	}

	@Test
	void componentsMayHaveEachFormerNameIfLocksAreOff() {
		this.runner.withUserConfiguration(Components.class)
			.withPropertyValues("lock.enabled=false")
			.run((context) -> assertThat(context).hasSingleBean(LockTemplate.class).hasSingleBean(Jobs.class));
	}

	private void assertLocksBesideComponents(AssertableWebApplicationContext context) {
		assertThat(context).hasNotFailed().hasBean("lockHealthContributor").hasBean(PREFIX + "lockMetrics");
		assertThat(FormerNames.ALL).allMatch((name) -> context.getBean(name) instanceof HomeMade);
		assertThat(context.getBean(Orders.class).pay()).isEqualTo("orders");
	}

	@Test
	void eachUnusedFormerNameIsAnAlias() {
		this.runner.run((context) -> {
			List<String> present = FormerNames.ALL.stream()
				.filter((name) -> context.containsBean(PREFIX + name))
				.toList();
			assertThat(present).hasSizeGreaterThan(35)
				.contains("lockDescriptionMeterFilter")
				.allSatisfy((name) -> assertThat(context.getAliases(name)).contains(PREFIX + name));
			assertThat(FormerNames.ALL).filteredOn(context::containsBean).isSubsetOf(present);
		});
	}

	@Test
	void formerNamesWorkInQualifiersConditionsAndDependsOn() {
		this.runner.withConfiguration(AutoConfigurations.of(Released.class)).run((context) -> {
			assertThat(context.getBean("given", List.class).get(0)).isSameAs(context.getBean(LockManager.class));
			assertThat(context).doesNotHaveBean("substitute").doesNotHaveBean("forMongo");
		});
	}

	@Test
	void beanOfTheSameKindReplacesOursByItsFormerName() {
		this.runner.withAllowBeanDefinitionOverriding(true)
			.withConfiguration(AutoConfigurations.of(Replacements.class))
			.run((context) -> {
				assertThat(context).hasSingleBean(LockTemplate.class).hasSingleBean(Jobs.class);
				assertThat(Stream.of("quorumLockTemplate", "lockJobs"))
					.allMatch((name) -> context.getBean(name) == context.getBean(PREFIX + name));
			});
	}

	@Test
	void singletonReplacesOursByItsFormerName() {
		Jobs jobs = mock(Jobs.class);
		this.runner.withBean(BeanFactoryPostProcessor.class, () -> (beans) -> beans.registerSingleton("lockJobs", jobs))
			.run((context) -> assertThat(context).getBean(Jobs.class).isSameAs(jobs));
	}

	@Test
	void advisorOfAHomeMadeLockDoesNotSwitchOursOff() {
		this.runner.withAllowBeanDefinitionOverriding(true)
			.withBean("distributedLockAdvisor", Advisor.class,
					() -> new DefaultPointcutAdvisor(new NameMatchMethodPointcut(), Advisor.EMPTY_ADVICE))
			.run((context) -> assertThat(context.getBean(Orders.class).pay()).isEqualTo("orders"));
	}

	static class Orders {

		@DistributedLock("orders")
		String pay() {
			return Lease.current().lock().toString();
		}

	}

	@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
	@Import(FormerNames.class)
	static class Components {

	}

	@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
	static class Released {

		@Bean
		@DependsOn("lockSettings")
		@ConditionalOnBean(name = { "lockMetrics", "lockDatabaseNode", "lockTransactionFence" })
		List<Object> given(@Qualifier("quorumLockManager") Object manager) {
			return List.of(manager);
		}

		@Bean
		@ConditionalOnMissingBean(name = "lockEventPublisher")
		HomeMade substitute() {
			return new HomeMade();
		}

		@Bean
		@ConditionalOnBean(name = "lockMongoNodes")
		HomeMade forMongo() {
			return new HomeMade();
		}

	}

	@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
	static class Replacements {

		@Bean
		LockTemplate quorumLockTemplate() {
			return LockTemplate.withoutLocks();
		}

		@Bean
		Jobs lockJobs() {
			return mock(Jobs.class);
		}

	}

}
