package io.quorumlock.spring.autoconfigure;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.NotLeaderException;
import io.quorumlock.spring.leader.LeaderInspection;
import io.quorumlock.spring.method.AnnotationLookup;
import io.quorumlock.spring.method.InvalidAnnotation;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanNotOfRequiredTypeException;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.Order;

/**
 * Explains a bean that is missing because its {@code @Bean} method is
 * {@code @LeaderOnly}. Comes before Spring Boot's own analyzers, which see only a bean
 * that is {@code null}.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
class LeaderOnlyBeanFailureAnalyzer extends AbstractFailureAnalyzer<BeansException> {

	private final @Nullable BeanFactory beans;

	LeaderOnlyBeanFailureAnalyzer(@Nullable BeanFactory beans) {
		this.beans = beans;
	}

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, BeansException cause) {
		if (!(this.beans instanceof ConfigurableListableBeanFactory factory)) {
			return null;
		}
		return missingBeans(factory, cause).stream()
			.flatMap((name) -> Stream.ofNullable(factoryMethod(factory, name)))
			.filter((method) -> AnnotationLookup.isPresent(LeaderOnly.class, method.getDeclaringClass(), method))
			.findFirst()
			.map((method) -> analysis(LeaderInspection.onBeanMethod(method.getDeclaringClass(), method), cause))
			.orElse(null);
	}

	/** Returns the names of the beans whose absence may have caused the failure. */
	private static List<String> missingBeans(ConfigurableListableBeanFactory factory, BeansException failure) {
		String created = null;
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof BeanNotOfRequiredTypeException wrong) {
				return List.of(wrong.getBeanName());
			}
			if (cause instanceof NoSuchBeanDefinitionException none
					&& !(none instanceof NoUniqueBeanDefinitionException)) {
				ResolvableType type = none.getResolvableType();
				return (type != null) ? List.of(factory.getBeanNamesForType(type, true, false)) : List.of();
			}
			if (cause instanceof NotLeaderException && created != null) {
				return List.of(created);
			}
			created = (cause instanceof BeanCreationException creation) ? creation.getBeanName() : created;
		}
		return List.of();
	}

	private static @Nullable Method factoryMethod(ConfigurableListableBeanFactory factory, String name) {
		return (factory.containsBeanDefinition(name)
				&& factory.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)
						? definition.getResolvedFactoryMethod() : null;
	}

	private static FailureAnalysis analysis(InvalidAnnotation mistake, Throwable cause) {
		return new FailureAnalysis(mistake.where() + ": " + mistake.problem() + ".", mistake.remedy() + ".", cause);
	}

}
