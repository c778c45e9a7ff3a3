package io.quorumlock.spring.transaction;

import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

import javax.sql.DataSource;

import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.scope.ScopedProxyFactoryBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.UserCredentialsDataSourceAdapter;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Transactions whose connection is not bound to the very {@code DataSource} of the locks.
 */
class ProxiedDataSourceTests {

	private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

	private final DataSource plain = new DriverManagerDataSource(this.url);

	private final Warnings warnings = new Warnings(TransactionFence.class);

	private TransactionFence fence;

	@AfterEach
	void stop() {
		this.warnings.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void scopedProxyIsFencedBeforeAndAfterARefresh(boolean byDefault) throws SQLException {
		DataSource scoped = scoped();
		fence(scoped, byDefault);
		write(scoped, 2);
		((ScopedObject) scoped).removeFromScope();
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> write(scoped, 1));
		assertThat(this.warnings.messages()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void proxiesOfOneDataSourceAreFencedAndDoNotWaitForEachOther(boolean byDefault) throws SQLException {
		fence((DataSource) new ProxyFactory(this.plain).getProxy(), byDefault);
		DataSource lazy = new LazyConnectionDataSourceProxy(this.plain);
		inTransaction(this.plain, 2, () -> write(lazy, 2));
		for (DataSource each : List.of(this.plain, lazy)) {
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> write(each, 1));
		}
		assertThat(this.warnings.messages()).isEmpty();
	}

	@Test
	void wrapperThatMayLeadElsewhereIsReportedOnce() throws SQLException {
		fence(this.plain, true);
		UserCredentialsDataSourceAdapter wrapper = new UserCredentialsDataSourceAdapter();
		wrapper.setTargetDataSource(this.plain);
		write(wrapper, 2);
		write(wrapper, 1);
		assertThat(this.warnings.messages()).singleElement()
			.asString()
			.contains("not fenced", "UserCredentialsDataSourceAdapter", "'lock.fence-transactions' to true");
	}

	private DataSource scoped() {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.registerScope("refresh", new SimpleThreadScope());
		beans.registerBeanDefinition("target",
				new RootBeanDefinition(DataSource.class, "refresh", () -> new DriverManagerDataSource(this.url)));
		ScopedProxyFactoryBean proxy = new ScopedProxyFactoryBean();
		proxy.setTargetBeanName("target");
		proxy.setBeanFactory(beans);
		return (DataSource) proxy.getObject();
	}

	private void fence(DataSource ofLocks, boolean byDefault) throws SQLException {
		this.fence = new TransactionFence(new Fence("lock_"), byDefault ? ofLocks : null, (any) -> null,
				(lock) -> List.of(lock.name()), Ticker.system(), (task) -> () -> {
				}, null);
		this.fence.prepare(ofLocks);
	}

	private void write(DataSource dataSource, long token) {
		inTransaction(dataSource, token, () -> new JdbcTemplate(dataSource).execute("select 1"));
	}

	private void inTransaction(DataSource dataSource, long token, Runnable work) {
		DataSourceTransactionManager manager = new DataSourceTransactionManager(dataSource);
		manager.setTransactionExecutionListeners(List.of(new LeaseTransactionListener(() -> this.fence)));
		LeaseScope scope = LeaseScope
			.open(new SharedLease(this, new FakeLease(LockName.of("account"), token, null, (released) -> {
			})));
		try (scope) {
			new TransactionTemplate(manager).executeWithoutResult((status) -> work.run());
		}
	}

}
