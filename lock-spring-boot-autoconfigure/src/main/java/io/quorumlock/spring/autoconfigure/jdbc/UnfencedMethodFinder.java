package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.method.AnnotatedMethodScanner;
import io.quorumlock.spring.method.AnnotationLookup;
import io.quorumlock.spring.method.LeasedMethod;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeansException;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.ClassUtils;

/**
 * Finds the methods with a lock or a role whose own transaction is not fenced while
 * {@code lock.fence-transactions} is not set. Needs Spring's transaction support.
 */
final class UnfencedMethodFinder {

	private final AnnotationTransactionAttributeSource attributes = new AnnotationTransactionAttributeSource(false);

	private final ConfigurableListableBeanFactory beans;

	private final List<LeasedMethod> fenceable = new ArrayList<>();

	private final List<LeasedMethod> unfenceable = new ArrayList<>();

	UnfencedMethodFinder(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
		this.attributes.setEmbeddedValueResolver(new EmbeddedValueResolver(beans));
		for (AnnotatedMethodScanner scanner : beans.getBeansOfType(AnnotatedMethodScanner.class).values()) {
			scanner.scan().methods().forEach(this::add);
		}
	}

	/** Returns the methods that the property would fence. */
	List<LeasedMethod> fenceable() {
		return this.fenceable;
	}

	/** Returns the methods whose kind of transaction the library cannot fence. */
	List<LeasedMethod> unfenceable() {
		return this.unfenceable;
	}

	private void add(LeasedMethod method) {
		TransactionAttribute attribute = this.attributes.getTransactionAttribute(method.method(), method.type());
		if (attribute == null || !writes(attribute) || hasPermits(method)) {
			return;
		}
		TransactionManager manager = manager(attribute.getQualifier());
		if (manager instanceof ReactiveTransactionManager) {
			this.unfenceable.add(method);
		}
		else if (isOfMongo(manager)) {
			this.fenceable.add(method);
		}
		// If there is a fence, it reports the transactions that it has to leave out
		else if (!this.beans.containsBean("io.quorumlock.lockTransactionFence")) {
			(new DataSourceBeans(this.beans).isEmpty() ? this.unfenceable : this.fenceable).add(method);
		}
	}

	private static boolean writes(TransactionAttribute attribute) {
		return !attribute.isReadOnly() && attribute.getPropagationBehavior() != TransactionDefinition.PROPAGATION_NEVER
				&& attribute.getPropagationBehavior() != TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
	}

	private static boolean hasPermits(LeasedMethod method) {
		DistributedLock lock = AnnotationLookup.find(DistributedLock.class, method.type(), method.method());
		return lock != null && lock.permits() > 1;
	}

	private @Nullable TransactionManager manager(@Nullable String qualifier) {
		try {
			return (qualifier == null || qualifier.isEmpty()) ? this.beans.getBean(TransactionManager.class)
					: BeanFactoryAnnotationUtils.qualifiedBeanOfType(this.beans, TransactionManager.class, qualifier);
		}
		catch (BeansException ex) {
			// The application chooses its transaction manager in another way
			return null;
		}
	}

	private boolean isOfMongo(@Nullable TransactionManager manager) {
		ClassLoader loader = this.beans.getBeanClassLoader();
		return ClassUtils.isPresent(MissingFenceAutoConfiguration.MONGODB, loader)
				&& ClassUtils.resolveClassName(MissingFenceAutoConfiguration.MONGODB, loader).isInstance(manager);
	}

}
