package io.quorumlock.shedlock.autoconfigure;

import java.lang.reflect.Method;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.RuntimeBeanReference;
import org.springframework.core.type.MethodMetadata;
import org.springframework.util.ClassUtils;

/**
 * Makes the application's code and ShedLock's annotations choose the provider that takes
 * both locks. The application's own provider stays as it is, except that it is no longer
 * primary.
 */
final class BothLocksPostProcessor implements BeanFactoryPostProcessor {

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		if (beans.containsLocalBean(BothLocksConfiguration.PROVIDER)) {
			BothLocksCheck.formerProviders(beans)
				.stream()
				.filter(beans::containsBeanDefinition)
				.forEach((name) -> beans.getBeanDefinition(name).setPrimary(false));
		}
		if (beans.containsLocalBean(SingleProviderBeanFactory.BEAN_NAME)) {
			for (String name : beans.getBeanDefinitionNames()) {
				replaceBeanFactory(beans.getBeanDefinition(name), beans.getBeanClassLoader());
			}
		}
	}

	/** Passes the {@link SingleProviderBeanFactory} to a bean method of ShedLock. */
	private static void replaceBeanFactory(BeanDefinition definition, @Nullable ClassLoader loader) {
		MethodMetadata source = (definition instanceof AnnotatedBeanDefinition annotated)
				? annotated.getFactoryMethodMetadata() : null;
		if (source == null || !source.getDeclaringClassName().startsWith("net.javacrumbs.shedlock.spring.")) {
			return;
		}
		for (Method method : ClassUtils.resolveClassName(source.getDeclaringClassName(), loader).getDeclaredMethods()) {
			int position = List.of(method.getParameterTypes()).indexOf(ListableBeanFactory.class);
			if (method.getName().equals(source.getMethodName()) && position >= 0) {
				definition.getConstructorArgumentValues()
					.addIndexedArgumentValue(position, new RuntimeBeanReference(SingleProviderBeanFactory.BEAN_NAME));
			}
		}
	}

}
