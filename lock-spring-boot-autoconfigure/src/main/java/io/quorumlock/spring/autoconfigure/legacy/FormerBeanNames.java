package io.quorumlock.spring.autoconfigure.legacy;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Keeps the bean names of 1.0-rc3 and earlier working. The bean
 * {@code io.quorumlock.lockMetrics} was then called {@code lockMetrics}. Each
 * auto-configuration that defines beans imports this class, so that the conditions of the
 * next auto-configuration already find the former names.
 */
public final class FormerBeanNames implements ImportBeanDefinitionRegistrar {

	private static final String ALIASES = "io.quorumlock.formerBeanAliases";

	@Override
	public void registerBeanDefinitions(AnnotationMetadata importingClass, BeanDefinitionRegistry registry) {
		if (!(registry instanceof DefaultListableBeanFactory beans)) {
			return;
		}
		if (!beans.containsSingleton(ALIASES)) {
			// A singleton is left out of code that is generated ahead of time, which
			// already has the aliases
			beans.registerSingleton(ALIASES, new FormerBeanAliases(beans));
		}
		beans.getBean(ALIASES, FormerBeanAliases.class).reserve();
	}

}
