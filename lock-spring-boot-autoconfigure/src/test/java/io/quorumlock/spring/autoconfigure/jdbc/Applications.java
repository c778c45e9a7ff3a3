package io.quorumlock.spring.autoconfigure.jdbc;

import javax.sql.DataSource;

import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.testkit.TestTimeouts;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizationAutoConfiguration;

/** Instances of the application "shop", with locks and fenced transactions. */
public final class Applications {

	private Applications() {
	}

	/** Returns an instance that leaves its {@code DataSource} open when it ends. */
	public static ApplicationContextRunner on(DataSource dataSource) {
		return withoutDataSource().withBean(DataSource.class, () -> dataSource,
				(definition) -> definition.setDestroyMethodName(""));
	}

	public static ApplicationContextRunner withoutDataSource() {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(JdbcLockAutoConfiguration.class, LockAutoConfiguration.class,
					TransactionFenceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
					TransactionManagerCustomizationAutoConfiguration.class))
			.withPropertyValues("spring.application.name=shop")
			.withPropertyValues(TestTimeouts.properties());
	}

}
