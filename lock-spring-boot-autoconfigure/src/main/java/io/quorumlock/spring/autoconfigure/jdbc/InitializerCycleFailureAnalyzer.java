package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.util.ObjectUtils;

/**
 * Explains the cycle of beans that arises if a database initializer needs locks that wait
 * for that initializer. Comes before Spring Boot's analyzer, which only lists the beans.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
class InitializerCycleFailureAnalyzer extends AbstractFailureAnalyzer<BeanCurrentlyInCreationException> {

	private static final String NODE = "io.quorumlock.lockDatabaseNode";

	private static final String ACTION = "Take the lock after the initialization, in a bean that is annotated with "
			+ "@DependsOnDatabaseInitialization. The migrations of Flyway and Liquibase need no lock, because "
			+ "these tools have their own. If a bean in the cycle takes its locks only later, inject its "
			+ "LockManager with @Lazy.";

	private final @Nullable BeanFactory beans;

	InitializerCycleFailureAnalyzer(@Nullable BeanFactory beans) {
		this.beans = beans;
	}

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, BeanCurrentlyInCreationException cause) {
		List<String> cycle = cycle(rootFailure, cause);
		if (!cycle.contains(NODE) || !(this.beans instanceof ConfigurableListableBeanFactory factory)
				|| !factory.containsBeanDefinition(NODE)) {
			return null;
		}
		String awaited = cycle.get((cycle.indexOf(NODE) + 1) % cycle.size());
		if (!ObjectUtils.containsElement(factory.getBeanDefinition(NODE).getDependsOn(), awaited)) {
			return null;
		}
		return new FailureAnalysis("The initialization of the database needs the locks, but locks in a database "
				+ "are available only after the initialization, which may create their tables. The initializer is '"
				+ awaited + "', and the cycle of beans is " + String.join(" -> ", cycle) + " -> " + cycle.get(0) + ".",
				ACTION, cause);
	}

	/** Returns the names of the beans in the cycle, each of which needs the next one. */
	private static List<String> cycle(Throwable rootFailure, BeanCurrentlyInCreationException repeated) {
		List<String> names = new ArrayList<>();
		for (Throwable each = rootFailure; each != null; each = each.getCause()) {
			if (each instanceof BeanCreationException creation && creation.getBeanName() != null) {
				names.add(creation.getBeanName());
			}
		}
		return names.stream().distinct().dropWhile((name) -> !name.equals(repeated.getBeanName())).toList();
	}

}
