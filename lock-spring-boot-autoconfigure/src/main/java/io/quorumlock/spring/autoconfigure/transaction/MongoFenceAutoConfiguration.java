package io.quorumlock.spring.autoconfigure.transaction;

import java.time.Duration;

import com.mongodb.client.MongoDatabase;
import io.quorumlock.log.Loggers;
import io.quorumlock.mongodb.store.MongoFence;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.time.SystemTimeSource;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.spring.transaction.MongoTransactionFence;
import io.quorumlock.spring.transaction.RefusedHolderWarning;
import org.slf4j.Logger;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.dao.PermissionDeniedDataAccessException;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.data.mongodb.MongoTransactionManager;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for fenced MongoDB transactions: a
 * transaction of a former holder cannot commit after a transaction of a later holder has
 * begun. The conditions cannot ask for a {@link MongoTransactionManager}, because its
 * bean method may declare a more general type.
 */
@AutoConfiguration(after = LockAutoConfiguration.class)
@ConditionalOnClass({ MongoFence.class, MongoTransactionManager.class, MongoDatabase.class })
@ConditionalOnSetting(value = "lock.fence-transactions", missing = false)
@ConditionalOnSingleCandidate(QuorumLockManager.class)
@EnableConfigurationProperties(LockProperties.class)
@Import(FormerBeanNames.class)
public final class MongoFenceAutoConfiguration {

	private static final Logger logger = Loggers.get(MongoFenceAutoConfiguration.class);

	/** The delay before a blocked transaction is reported. */
	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	/**
	 * Creates the auto-configuration. This constructor is internal and may change in any
	 * version.
	 * @hidden
	 */
	public MongoFenceAutoConfiguration() {
	}

	@Bean("io.quorumlock.lockMongoFenceRegistrar")
	static MongoFenceRegistrar lockMongoFenceRegistrar(ObjectProvider<MongoTransactionFence> fence) {
		return new MongoFenceRegistrar(fence);
	}

	@Bean("io.quorumlock.lockMongoTransactionFence")
	MongoTransactionFence lockMongoTransactionFence(ObjectProvider<QuorumLockManager> manager,
			ObjectProvider<TimeSource> time, LockProperties properties, BeanFactory beans) {
		// An application that also has a DataSource may have set the property only for
		// that, in a version that did not fence MongoDB
		boolean isRequired = !beans.containsBean("io.quorumlock.lockTransactionFence");
		MongoTransactionFence transactions = new MongoTransactionFence(SystemTimeSource.unlessDefined(time),
				(lock) -> manager.getObject().engine().settings().fullNames(lock),
				(task) -> manager.getObject().engine().timers().schedule(TIMEOUT.toNanos(), task)::cancel, isRequired,
				properties.fenceWaitTime());
		transactions.onRefusal(new RefusedHolderWarning(() -> manager.getObject().engine().monitor()));
		return transactions;
	}

	/**
	 * Creates the fence collections at startup, so that an obstacle is noticed early. It
	 * uses another thread, because the driver waits long for a server that is down.
	 */
	@Bean("io.quorumlock.lockMongoFenceCollections")
	SmartInitializingSingleton lockMongoFenceCollections(MongoTransactionFence fence, ListableBeanFactory beans) {
		SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor("lock-fence-");
		threads.setDaemon(true);
		return () -> beans.getBeansOfType(MongoTransactionManager.class, false, false)
			.values()
			.forEach((manager) -> threads.execute(() -> prepare(fence, manager.getResourceFactory())));
	}

	private static void prepare(MongoTransactionFence fence, MongoDatabaseFactory factory) {
		try {
			fence.prepare(factory);
		}
		catch (PermissionDeniedDataAccessException | InvalidDataAccessResourceUsageException ex) {
			logger.warn("{}. Until then, these transactions are rolled back", ex.getMessage());
		}
		catch (RuntimeException ex) {
			logger.debug("Could not prepare the fence collection; the first transaction will try again", ex);
		}
	}

}
