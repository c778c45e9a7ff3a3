package io.quorumlock.shedlock.autoconfigure;

import java.util.List;

import io.quorumlock.LockManager;
import io.quorumlock.log.Loggers;
import io.quorumlock.shedlock.BothLocksProvider;
import io.quorumlock.shedlock.ShedLockJobRegistrar;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.store.ConnectedNodes;
import io.quorumlock.spring.autoconfigure.store.NoStorePolicy;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.ExtendedLockConfigurationExtractor;
import org.slf4j.Logger;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Role;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * With {@code lock.shedlock.also}, defines a primary {@link LockProvider} that takes both
 * this library's lock and the lock of the application's own provider.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(JobCoordinator.class)
class BothLocksConfiguration {

	/** The name of the provider that takes both locks. */
	static final String PROVIDER = "io.quorumlock.bothLocksProvider";

	private static final Logger logger = Loggers.get(BothLocksConfiguration.class);

	@Bean("io.quorumlock.bothLocksPostProcessor")
	@ConditionalOnSetting("lock.shedlock.also")
	static BothLocksPostProcessor bothLocksPostProcessor() {
		return new BothLocksPostProcessor();
	}

	@Bean("io.quorumlock.bothLocksCheck")
	@ConditionalOnSetting("lock.shedlock.also")
	BothLocksCheck bothLocksCheck(ConfigurableListableBeanFactory beans) {
		return new BothLocksCheck(beans);
	}

	private static LockProvider former(BeanFactory beans, String name) {
		logger.info("ShedLock's locks are taken both from this library and from '{}'. Remove that bean and "
				+ "'lock.shedlock.also' once no instance runs without this library", name);
		return beans.getBean(name, LockProvider.class);
	}

	/** For an application that has {@code shedlock-spring}. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ExtendedLockConfigurationExtractor.class)
	@ConditionalOnSetting("lock.shedlock.also")
	static class WithAnnotations {

		/**
		 * Registers the jobs without catching up missed runs, because an old instance may
		 * have done a run without saving it. The extractor is lazy, because it exists,
		 * and is needed, only if the application has enabled ShedLock's annotations.
		 */
		@Bean("io.quorumlock.shedLockScheduledTasks")
		ShedLockJobRegistrar shedLockScheduledTasks(ConfigurableListableBeanFactory beanFactory,
				@Lazy ExtendedLockConfigurationExtractor annotations, JobCoordinator coordinator) {
			return new ShedLockJobRegistrar(beanFactory, annotations, coordinator, true);
		}

		@Bean(PROVIDER)
		@Primary
		LockProvider bothLocksProvider(LockManager lockManager, ShedLockJobRegistrar tasks, ListableBeanFactory beans) {
			List<String> former = BothLocksCheck.formerProviders(beans);
			if (former.size() != 1) {
				throw new InvalidLockPropertyException("lock.shedlock.also", true,
						"the application has " + former.size() + " beans of the type LockProvider",
						"Keep the one LockProvider of the old instances, or remove the property");
			}
			return tasks.lockProvider(lockManager, former(beans, former.get(0)));
		}

		@Bean(name = SingleProviderBeanFactory.BEAN_NAME, autowireCandidate = false)
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static SingleProviderBeanFactory shedLockBeanFactory(BeanFactory beans) {
			return new SingleProviderBeanFactory(beans);
		}

	}

	/**
	 * For an application that uses ShedLock only in code. Such an application starts even
	 * if the property cannot be followed, and {@link BothLocksCheck} then warns.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnMissingClass("net.javacrumbs.shedlock.spring.ExtendedLockConfigurationExtractor")
	@ConditionalOnSetting("lock.shedlock.also")
	@Conditional(OnOneProvider.class)
	static class WithoutAnnotations {

		@Bean(name = PROVIDER, destroyMethod = "")
		@Primary
		LockProvider bothLocksProvider(LockManager lockManager, ObjectProvider<ConnectedNodes> nodes,
				ListableBeanFactory beans) {
			String name = BothLocksCheck.formerProviders(beans).get(0);
			if (nodes.stream().anyMatch((found) -> found.refusal() != null)) {
				logger.warn("'lock.shedlock.also' has no effect, because this library has no store for locks. {}",
						NoStorePolicy.advice());
				return beans.getBean(name, LockProvider.class);
			}
			return new BothLocksProvider(lockManager, former(beans, name));
		}

	}

	/** Matches if the application has exactly one provider, primary or not. */
	static class OnOneProvider implements ConfigurationCondition {

		@Override
		public ConfigurationPhase getConfigurationPhase() {
			return ConfigurationPhase.REGISTER_BEAN;
		}

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			ListableBeanFactory beans = context.getBeanFactory();
			return beans != null && BothLocksCheck.formerProviders(beans).size() == 1;
		}

	}

}
