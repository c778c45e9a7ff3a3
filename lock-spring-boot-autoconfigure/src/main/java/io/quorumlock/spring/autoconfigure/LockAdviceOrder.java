package io.quorumlock.spring.autoconfigure;

import java.util.List;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Role;

/**
 * Puts the library's controller advice behind every advice of the application. No order
 * is later than that of an unordered advice, and Spring asks those in the order of their
 * definitions. This class therefore moves the library's definition to the end.
 */
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
@ConditionalOnWebApplication
class LockAdviceOrder implements BeanFactoryPostProcessor {

	private static final List<Class<?>> ADVICE = List.of(ServletLockAdvice.class, TransactionalServletLockAdvice.class,
			ReactiveLockAdvice.class, TransactionalReactiveLockAdvice.class);

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		for (Class<?> advice : ADVICE) {
			String name = advice.getName();
			if (beans instanceof BeanDefinitionRegistry registry && registry.containsBeanDefinition(name)) {
				BeanDefinition definition = registry.getBeanDefinition(name);
				registry.removeBeanDefinition(name);
				registry.registerBeanDefinition(name, definition);
			}
		}
	}

}
