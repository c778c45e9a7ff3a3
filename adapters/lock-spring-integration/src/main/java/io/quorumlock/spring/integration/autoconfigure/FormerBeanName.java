package io.quorumlock.spring.integration.autoconfigure;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/**
 * Keeps the bean name of 1.0-rc3 and earlier working. The starter does that for all
 * beans, but this adapter also works without the starter.
 */
final class FormerBeanName implements ImportBeanDefinitionRegistrar {

	private static final String OF_STARTER = "io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames";

	private static final String FORMER = "quorumLockRegistry";

	private static final String NAME = "io.quorumlock." + FORMER;

	@Override
	public void registerBeanDefinitions(AnnotationMetadata importingClass, BeanDefinitionRegistry registry) {
		ClassLoader loader = getClass().getClassLoader();
		if (ClassUtils.isPresent(OF_STARTER, loader)) {
			BeanUtils
				.instantiateClass(ClassUtils.resolveClassName(OF_STARTER, loader), ImportBeanDefinitionRegistrar.class)
				.registerBeanDefinitions(importingClass, registry);
		}
		else if (registry.containsBeanDefinition(NAME) && !registry.isBeanNameInUse(FORMER)) {
			registry.registerAlias(NAME, FORMER);
		}
	}

}
