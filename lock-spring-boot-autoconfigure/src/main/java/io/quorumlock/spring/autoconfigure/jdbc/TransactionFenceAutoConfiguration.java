package io.quorumlock.spring.autoconfigure.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;

import javax.sql.DataSource;

import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceWaitMode;
import io.quorumlock.jdbc.fence.PortableFence;
import io.quorumlock.jdbc.fence.UnreachableFenceException;
import io.quorumlock.jdbc.store.ForeignTableException;
import io.quorumlock.log.Loggers;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.datasource.UnsupportedDataSourceDetector;
import io.quorumlock.spring.time.SystemTimeSource;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.spring.transaction.RefusedHolderWarning;
import io.quorumlock.spring.transaction.TransactionFence;
import org.slf4j.Logger;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for fenced transactions: a
 * transaction of a former holder cannot commit after a transaction of a later holder has
 * begun.
 */
@AutoConfiguration(after = LockAutoConfiguration.class)
@ConditionalOnClass({ Fence.class, ConnectionHolder.class })
@ConditionalOnSetting(value = "lock.enabled", missing = true)
@Conditional({ OnTransactionsFenced.class, OnAnyDataSource.class })
@ConditionalOnSingleCandidate(QuorumLockManager.class)
@EnableConfigurationProperties(JdbcLockProperties.class)
@Import(FormerBeanNames.class)
public final class TransactionFenceAutoConfiguration {

	private static final Logger logger = Loggers.get(TransactionFenceAutoConfiguration.class);

	/**
	 * The delay before a blocked transaction is reported. It is longer than most
	 * transactions.
	 */
	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private static final String WITHOUT_FENCE = "Set 'lock.fence-transactions' to false, and compare the fencing "
			+ "token in your own statements";

	@Bean("io.quorumlock.lockTransactionFence")
	TransactionFence lockTransactionFence(JdbcLockProperties jdbc, LockProperties properties,
			ConfigurableListableBeanFactory beans, ObjectProvider<DatabaseNode> store,
			ObjectProvider<QuorumLockManager> manager, ObjectProvider<TimeSource> time) {
		SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor("lock-fence-");
		DataSource only = (properties.fenceTransactions() != null) ? null
				: ofTransactions(new DataSourceBeans(beans).ofLocks());
		PortableFence portable = new PortableFence((connection) -> DatabaseSettings.createsTables(jdbc,
				() -> EmbeddedDatabaseConnection.isEmbedded(new SingleConnectionDataSource(connection, true))));
		Fence fence = new Fence(jdbc.tablePrefix(), FenceWaitMode.valueOf(jdbc.fenceWaitMode().name()), portable);
		TransactionFence transactions = new TransactionFence(fence, only, new ApplicationLockTableLocator(store),
				(lock) -> manager.getObject().engine().settings().fullNames(lock), SystemTimeSource.unlessDefined(time),
				(task) -> manager.getObject()
					.engine()
					.timers()
					.schedule(TIMEOUT.toNanos(), () -> threads.execute(task))::cancel,
				properties.fenceWaitTime());
		transactions.onRefusal(new RefusedHolderWarning(() -> manager.getObject().engine().monitor()));
		return transactions;
	}

	@Bean("io.quorumlock.lockFenceCleanup")
	FenceCleanupLifecycle lockFenceCleanup(TransactionFence lockTransactionFence,
			ObjectProvider<QuorumLockManager> manager) {
		return new FenceCleanupLifecycle(lockTransactionFence.cleanup(), manager);
	}

	/**
	 * Returns the {@code DataSource} to which a transaction manager binds connections.
	 */
	static DataSource ofTransactions(DataSource dataSource) {
		return (dataSource instanceof TransactionAwareDataSourceProxy proxy)
				? Objects.requireNonNull(proxy.getTargetDataSource()) : dataSource;
	}

	/**
	 * Creates the fence tables at startup, so that a missing privilege is noticed early.
	 */
	@Bean("io.quorumlock.lockFenceTables")
	@ConditionalOnSetting(value = "lock.fence-transactions", missing = false)
	SmartInitializingSingleton lockFenceTables(TransactionFence fence, ConfigurableListableBeanFactory beans) {
		return () -> {
			new DataSourceBeans(beans).all().forEach((dataSource) -> prepare(fence, dataSource));
			// Any other bean may lead to a replica, where a write could stop the
			// replication
			beans.getBeanProvider(DataSource.class).ifUnique((main) -> fence.cleanAfterStart(ofTransactions(main)));
		};
	}

	private static void prepare(TransactionFence fence, DataSource dataSource) {
		try {
			fence.prepare(ofTransactions(dataSource));
		}
		catch (ForeignTableException ex) {
			logger.warn("Transactions under a lock are rolled back, because {}", ex.getMessage());
		}
		catch (UnreachableFenceException ex) {
			logger.warn("Transactions under a lock are rolled back until the fence table can be used. {}",
					ex.getMessage());
		}
		catch (SQLException ex) {
			String refusal = UnsupportedDataSourceDetector.reasonOf(ex);
			if (refusal != null) {
				logger.warn("Transactions under a lock cannot be fenced, because {}. {}", refusal, WITHOUT_FENCE);
				return;
			}
			logger.warn("The fence table for 'lock.fence-transactions' cannot be prepared (SQL state {}). "
					+ "Transactions under a lock are rolled back until the table can be used. Start the "
					+ "database, or run the script 'io/quorumlock/jdbc/fence-….sql' from the jar of lock-jdbc, "
					+ "in which 'lock_' stands for 'lock.jdbc.table-prefix', and grant the application's user "
					+ "select, insert, update and delete on the table", ex.getSQLState());
		}
		catch (IllegalStateException ex) {
			logger.info("The table for 'lock.fence-transactions' is not created at startup for a DataSource that "
					+ "needs a tenant. Each of its databases has to have the table");
		}
		catch (RuntimeException ex) {
			String refusal = UnsupportedDataSourceDetector.reasonOf(ex);
			throw (refusal != null)
					? new InvalidLockPropertyException("lock.fence-transactions", true, refusal, WITHOUT_FENCE) : ex;
		}
	}

}
