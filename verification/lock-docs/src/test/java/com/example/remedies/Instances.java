package com.example.remedies;

import io.quorumlock.Lease;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.TransactionFenceAutoConfiguration;
import io.quorumlock.testkit.TestTimeouts;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizationAutoConfiguration;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** Creates instances of an application that has its data and its locks in a database. */
public final class Instances {

	private Instances() {
	}

	public static ApplicationContextRunner on(String url) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, DataSourceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class, JdbcTemplateAutoConfiguration.class,
					TransactionAutoConfiguration.class, TransactionManagerCustomizationAutoConfiguration.class,
					LockAutoConfiguration.class, JdbcLockAutoConfiguration.class,
					TransactionFenceAutoConfiguration.class))
			.withPropertyValues(TestTimeouts.properties())
			.withPropertyValues("spring.application.name=shop", "spring.datasource.url=" + url,
					"spring.datasource.hikari.maximum-pool-size=3", "lock.nodes=datasource");
	}

	/** Takes its lock away from the calling method, as an operator can. */
	public static void loseCurrentLock(ApplicationContext instance) {
		Lease lease = Lease.current();
		instance.getBean(QuorumLockManager.class)
			.engine()
			.monitor()
			.forceRelease(lease.lock(), lease.fencingToken())
			.toCompletableFuture()
			.join();
		assertThat(lease.isHeld()).isFalse();
	}

}
