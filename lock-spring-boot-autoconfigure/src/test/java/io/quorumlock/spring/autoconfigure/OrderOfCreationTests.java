package io.quorumlock.spring.autoconfigure;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.LeaseLostException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.method.AnnotatedBeans;
import org.junit.jupiter.api.Test;

import org.springframework.aop.framework.ProxyFactoryBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that the library creates no bean early, and that it copes with beans that the
 * application creates early.
 */
class OrderOfCreationTests {

	private final FakeLockManager locks = new FakeLockManager();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class))
		.withBean(FakeLockManager.class, () -> this.locks);

	@Test
	void eventFromAConstructorCreatesNoCheck() {
		this.runner.withBean(Announcer.class)
			.run((context) -> assertThat(context.getBean(Announcer.class).created).doesNotContain(StartupChecks.NAME));
	}

	@Test
	void indexOfTheDefinitionsCreatesNoBean() {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.registerBeanDefinition("orders", new RootBeanDefinition(Orders.class));
		beans.registerBeanDefinition("factory", new RootBeanDefinition(ProxyFactoryBean.class));
		assertThat(AnnotatedBeans.definedIn(beans).names()).containsExactly("orders");
		assertThat(beans.getSingletonNames()).isEmpty();
	}

	@Test
	void transactionManagerThatMissesThePostProcessorsRollsBackALostLock() {
		this.runner.withBean(Orders.class).run((context) -> {
			JdbcTransactionManager manager = new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
			// As Spring Boot customizes its own transaction manager
			context.getBeanProvider(TransactionExecutionListener.class).forEach(manager::addListener);
			AtomicInteger outcome = new AtomicInteger(-1);
			TransactionSynchronization observer = new TransactionSynchronization() {

				@Override
				public void afterCompletion(int status) {
					outcome.set(status);
				}

			};
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> context.getBean(Orders.class)
				.place(() -> new TransactionTemplate(manager).executeWithoutResult((transaction) -> {
					TransactionSynchronizationManager.registerSynchronization(observer);
					this.locks.lastLease().lose();
				})));
			assertThat(outcome).hasValue(TransactionSynchronization.STATUS_ROLLED_BACK);
		});
	}

	static class Announcer {

		final List<String> created;

		Announcer(ConfigurableApplicationContext context) {
			context.publishEvent("created");
			this.created = List.of(context.getBeanFactory().getSingletonNames());
		}

	}

	static class Orders {

		@DistributedLock("orders")
		public void place(Runnable work) {
			work.run();
		}

	}

}
