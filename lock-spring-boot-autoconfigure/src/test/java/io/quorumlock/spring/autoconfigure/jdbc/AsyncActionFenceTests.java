package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** Shows a limit that the Javadoc of {@link LockManager#executeAsync} states. */
class AsyncActionFenceTests {

	private final DataSource dataSource = new DriverManagerDataSource("jdbc:h2:mem:async-action;DB_CLOSE_DELAY=-1");

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withInitializer(new Unhurried())
		.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class, JdbcLockAutoConfiguration.class,
				TransactionFenceAutoConfiguration.class))
		.withBean(DataSource.class, () -> this.dataSource)
		.withBean(DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(this.dataSource))
		.withPropertyValues("lock.restart-guard=0", "lock.namespace=shop");

	@Test
	void transactionIsFencedInExecuteButNotInExecuteAsync() {
		this.runner.run((context) -> {
			LockManager locks = context.getBean(LockManager.class);
			TransactionTemplate transactions = new TransactionTemplate(
					context.getBean(DataSourceTransactionManager.class));
			LeaseRequest request = LeaseRequest.of("account");
			List<String> async = locks
				.executeAsync(request, (lease) -> CompletableFuture.completedFuture(fencedLocks(transactions)))
				.toCompletableFuture()
				.get();
			assertThat(async).isEmpty();
			List<String> blocking = locks.execute(request, (lease) -> fencedLocks(transactions));
			assertThat(blocking).containsExactly("shop/account");
		});
	}

	private List<String> fencedLocks(TransactionTemplate transactions) {
		JdbcTemplate jdbc = new JdbcTemplate(this.dataSource);
		return transactions.execute((status) -> jdbc.queryForList("select name from lock_fence", String.class));
	}

}
