package io.quorumlock.spring.autoconfigure.jdbc;

import io.quorumlock.log.Loggers;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.store.LockUsage;
import io.quorumlock.spring.boot.BeanNames;
import io.quorumlock.spring.method.LeasedMethod;
import io.quorumlock.spring.transaction.TransactionListeners;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that warns at startup if the
 * settings or the annotations suggest that transactions are fenced although they are not.
 */
@AutoConfiguration(after = LockAutoConfiguration.class)
@ConditionalOnSetting(value = "lock.enabled", missing = true)
@ConditionalOnBean({ QuorumLockManager.class, LockProperties.class })
@Import(FormerBeanNames.class)
public final class MissingFenceAutoConfiguration {

	private static final Logger logger = Loggers.get(MissingFenceAutoConfiguration.class);

	static final String MONGODB = "org.springframework.data.mongodb.MongoTransactionManager";

	static final String ANY = "org.springframework.transaction.TransactionManager";

	static final String REACTIVE = "org.springframework.transaction.ReactiveTransactionManager";

	@Bean("io.quorumlock.lockMissingFenceCheck")
	SmartInitializingSingleton lockMissingFenceCheck(LockProperties properties, ConfigurableListableBeanFactory beans) {
		return () -> check(properties, beans);
	}

	private static void check(LockProperties properties, ConfigurableListableBeanFactory beans) {
		Boolean wanted = properties.fenceTransactions();
		boolean hasDataSource = !new DataSourceBeans(beans).isEmpty();
		if (wanted == null) {
			boolean hasTransactions = !LockUsage.isReplacedByTest(beans) && BeanNames.has(beans, ANY);
			String obstacle = (hasTransactions && !BeanNames.has(beans, MONGODB)) ? FenceObstacleFinder.find(beans)
					: null;
			if (hasTransactions && reportMethods(beans, obstacle)) {
				return;
			}
			if (hasDataSource && obstacle == null && OnJdbcUrl.isSet(beans.getBean("environment", Environment.class))
					&& BeanNames.has(beans, DatabaseNode.class)) {
				logger.warn("Transactions under a lock are not fenced, because 'lock.jdbc.url' may name another "
						+ "database than the DataSource does. Set 'lock.fence-transactions' to true to fence them, or "
						+ "to false to accept that");
			}
			else if (hasTransactions && (hasDataSource || BeanNames.has(beans, MONGODB))
					&& !beans.containsBean("io.quorumlock.lockTransactionFence")) {
				// A lambda would put this type into the signature of a method, and Spring
				// could then not inspect this class without spring-tx
				TransactionListeners listeners = beans.getBeanProvider(TransactionListeners.class).getIfUnique();
				if (listeners != null) {
					listeners.missingFence().enable(obstacle);
				}
			}
		}
		else if (wanted && !hasDataSource && !BeanNames.has(beans, MONGODB)) {
			logger.warn("'lock.fence-transactions' is true, but no transaction is fenced, because the application "
					+ "has no DataSource and no MongoTransactionManager. Reactive transactions cannot be fenced. "
					+ "Compare the fencing token in your statements, and set the property to false");
		}
		else if (wanted && BeanNames.has(beans, REACTIVE)) {
			// Nobody has to act unless a reactive transaction is known to run under a
			// lock
			Level level = new UnfencedMethodFinder(beans).unfenceable().isEmpty() ? Level.INFO : Level.WARN;
			logger.atLevel(level)
				.log("'lock.fence-transactions' is true, but it applies only to transactions of JDBC and JPA, "
						+ "and of MongoTransactionManager. Reactive transactions are not fenced, "
						+ "so compare the fencing token in their statements");
		}
	}

	/**
	 * Warns of unfenced methods, and returns whether any is in a database or in MongoDB.
	 * @param obstacle why the databases cannot be fenced, or {@code null} if they can
	 */
	private static boolean reportMethods(ConfigurableListableBeanFactory beans, @Nullable String obstacle) {
		UnfencedMethodFinder methods = new UnfencedMethodFinder(beans);
		String accept = beans.containsBean("io.quorumlock.lockTransactionFence")
				? "Setting 'lock.fence-transactions' to false ends this warning, but turns off fencing for JDBC too"
				: "To accept that they are not fenced, set 'lock.fence-transactions' to false";
		if (!methods.unfenceable().isEmpty()) {
			logger.warn(
					"The transactions of these methods are not fenced, because the library cannot fence those of "
							+ "their transaction manager: {}. Compare the fencing token in their statements. {}",
					LeasedMethod.describe(methods.unfenceable()), accept);
		}
		if (methods.fenceable().isEmpty()) {
			return false;
		}
		if (obstacle != null) {
			logger.warn(
					"The transactions of these methods cannot be fenced, because {}: {}. Compare the fencing token in "
							+ "their statements. {}",
					obstacle, LeasedMethod.describe(methods.fenceable()), accept);
			return true;
		}
		logger.warn(
				"The transactions of these methods are not fenced, so an instance that has lost its lock could "
						+ "still commit: {}. Set 'lock.fence-transactions' to true to fence them. {}",
				LeasedMethod.describe(methods.fenceable()), accept);
		return true;
	}

}
