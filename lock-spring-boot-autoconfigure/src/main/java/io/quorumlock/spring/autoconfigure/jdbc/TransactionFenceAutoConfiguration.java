package io.quorumlock.spring.autoconfigure.jdbc;

import java.sql.SQLException;
import java.time.Duration;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.Fence;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.time.SystemTimeSource;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.spring.transaction.TransactionFence;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for transactions that cannot commit
 * after those of a later holder.
 */
@AutoConfiguration(after = LockAutoConfiguration.class)
@ConditionalOnClass({ Fence.class, ConnectionHolder.class })
@ConditionalOnSetting(value = "lock.enabled", missing = true)
@Conditional(OnTransactionsFenced.class)
@ConditionalOnBean(DataSource.class)
@ConditionalOnSingleCandidate(QuorumLockManager.class)
public final class TransactionFenceAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(TransactionFenceAutoConfiguration.class);

	/** Longer than most transactions. */
	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	@Bean
	Fence lockFence(LockProperties properties) {
		return new Fence(properties.jdbc().tablePrefix());
	}

	@Bean
	TransactionFence lockTransactionFence(Fence fence, LockProperties properties,
			ObjectProvider<DataSource> dataSources, @LockDataSource ObjectProvider<DataSource> marked,
			ObjectProvider<QuorumLockManager> manager, ObjectProvider<TimeSource> time) {
		SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor("lock-fence-");
		DataSource only = (properties.fenceTransactions() != null) ? null
				: marked.getIfAvailable(dataSources::getObject);
		if (only instanceof TransactionAwareDataSourceProxy proxy) {
			// As transaction managers do
			only = proxy.getTargetDataSource();
		}
		return new TransactionFence(fence, only, (lock) -> manager.getObject().engine().settings().fullNames(lock),
				SystemTimeSource.unlessDefined(time),
				(task) -> manager.getObject()
					.engine()
					.timers()
					.schedule(TIMEOUT.toNanos(), () -> threads.execute(task))::cancel);
	}

	/** Now, so that a missing permission is noticed at the start. */
	@Bean
	@ConditionalOnSetting(value = "lock.fence-transactions", missing = false)
	SmartInitializingSingleton lockFenceTables(TransactionFence fence, ObjectProvider<DataSource> dataSources) {
		return () -> dataSources.forEach((dataSource) -> {
			try {
				fence.prepare(dataSource);
			}
			catch (SQLException ex) {
				logger.warn("The table for 'lock.fence-transactions' cannot be prepared, so transactions under a lock "
						+ "are rolled back. Start the database, or run the script 'io/quorumlock/jdbc/fence-….sql' "
						+ "of lock-jdbc: SQL state {}", ex.getSQLState());
			}
		});
	}

}
