package io.quorumlock.spring.autoconfigure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.LockName;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.boot.OptionalLibrary;
import io.quorumlock.spring.reads.MyBatisCache;
import io.quorumlock.spring.reads.RefreshChoice;
import io.quorumlock.spring.reads.SessionCache;
import io.quorumlock.spring.reads.SessionCacheRefresher;
import io.quorumlock.spring.reads.jpa.PersistenceContexts;
import io.quorumlock.spring.reads.jpa.RefreshRuntimeHints;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.spring.transaction.LeaseWatcher;
import io.quorumlock.spring.transaction.NonJdbcFence;
import io.quorumlock.spring.transaction.SpringTransaction;
import io.quorumlock.spring.transaction.TransactionFence;
import io.quorumlock.spring.transaction.TransactionListeners;
import io.quorumlock.spring.transaction.WithinTransaction;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

/**
 * Makes locks work together with transactions, if the application has Spring's
 * transaction support.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(TransactionExecutionListener.class)
@ImportRuntimeHints(RefreshRuntimeHints.class)
class TransactionConfiguration {

	@Bean("io.quorumlock.lockTransactionRegistrar")
	static TransactionRegistrar lockTransactionRegistrar(ConfigurableListableBeanFactory beans,
			Environment environment) {
		return new TransactionRegistrar(beans, () -> anyLockRefreshesEntities(beans, environment));
	}

	// Spring Boot adds this bean to its transaction manager, even if that is created too
	// early for post-processors
	@Bean("io.quorumlock.lockTransactionListeners")
	TransactionListeners lockTransactionListeners(ObjectProvider<TransactionFence> fence,
			ObjectProvider<NonJdbcFence> furtherFence, ConfigurableListableBeanFactory beans, Environment environment) {
		// Observe mode leaves earlier reads alone, because it must not change what the
		// application does
		SessionCacheRefresher reads = AnnotatedMethodConfiguration.isObserving(environment) ? null
				: earlierReads(beans, environment);
		int managers = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, TransactionManager.class, true,
				false).length;
		return new TransactionListeners(once(fence), reads, managers > 1,
				() -> new LeaseWatcher.Settings(policy(beans.getBean(LockProperties.class), beans),
						fence.getIfAvailable(), furtherFence.getIfAvailable(), beans.getBean(TimeSource.class)));
	}

	@Bean("io.quorumlock.lockTransaction")
	SpringTransaction lockTransaction(LockProperties properties, ObjectProvider<TransactionFence> fence,
			ObjectProvider<NonJdbcFence> furtherFence, TransactionListeners lockTransactionListeners,
			BeanFactory beans) {
		return new SpringTransaction(policy(properties, beans), once(fence), once(furtherFence),
				lockTransactionListeners, beans);
	}

	private static Function<LockName, WithinTransaction> policy(LockProperties properties, BeanFactory beans) {
		if (properties.locks().values().stream().allMatch((lock) -> lock.transaction() == null)) {
			return (lock) -> properties.transaction();
		}
		Supplier<@Nullable LockSettings> provider = once(beans.getBeanProvider(LockSettings.class));
		return (lock) -> {
			LockSettings settings = provider.get();
			return (settings != null && !lock.isRole()) ? settings.withinTransaction(lock.name())
					: properties.transaction();
		};
	}

	/**
	 * Remembers a bean or its absence, because looking it up for each transaction is
	 * slow. It takes no lock, for which a thread that creates beans might wait.
	 */
	private static <T> Supplier<@Nullable T> once(ObjectProvider<T> provider) {
		AtomicReference<@Nullable Optional<T>> known = new AtomicReference<>();
		return () -> {
			Optional<T> bean = known.get();
			if (bean == null) {
				bean = Optional.ofNullable(provider.getIfAvailable());
				known.set(bean);
			}
			return bean.orElse(null);
		};
	}

	private static SessionCacheRefresher earlierReads(ConfigurableListableBeanFactory beans, Environment environment) {
		List<SessionCache> caches = new ArrayList<>();
		Function<LockName, RefreshChoice> choices = (lock) -> RefreshChoice.OFF;
		if (OptionalLibrary.JPA.isPresent(beans.getBeanClassLoader())) {
			choices = refreshChoices(beans, environment);
			caches.add(new PersistenceContexts());
		}
		if (OptionalLibrary.MYBATIS.isPresent(beans.getBeanClassLoader())) {
			caches.add(new MyBatisCache());
		}
		return new SessionCacheRefresher(caches, choices,
				beans.getBeanProvider(TransactionAttributeSource.class).getIfUnique());
	}

	private static Function<LockName, RefreshChoice> refreshChoices(BeanFactory beans, Environment environment) {
		RefreshChoice general = generalChoice(environment);
		Supplier<@Nullable LockSettings> provider = once(beans.getBeanProvider(LockSettings.class));
		return (lock) -> {
			LockSettings settings = provider.get();
			Boolean own = (settings != null) ? settings.refreshesEntities(lock.name()) : null;
			return (own != null) ? RefreshChoice.of(own) : general;
		};
	}

	private static RefreshChoice generalChoice(Environment environment) {
		return RefreshChoice.of(Binder.get(environment).bind("lock.refresh-entities", Boolean.class).orElse(null));
	}

	private static boolean anyLockRefreshesEntities(ConfigurableListableBeanFactory beans, Environment environment) {
		if (!OptionalLibrary.JPA.isPresent(beans.getBeanClassLoader())
				|| AnnotatedMethodConfiguration.isObserving(environment)) {
			return false;
		}
		return generalChoice(environment) != RefreshChoice.OFF || beans.getBean(LockProperties.class)
			.locks()
			.values()
			.stream()
			.anyMatch((lock) -> Boolean.TRUE.equals(lock.refreshEntities()));
	}

}
