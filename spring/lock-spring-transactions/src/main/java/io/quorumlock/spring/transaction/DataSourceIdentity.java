package io.quorumlock.spring.transaction;

import java.util.Set;

import javax.sql.DataSource;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * Recognizes a {@code DataSource} behind Spring's proxies. Nothing is cached, because the
 * target of a scoped proxy changes when it is refreshed.
 */
public final class DataSourceIdentity {

	/**
	 * The wrappers that hand out the connections of their target. Their subclasses do not
	 * count, because a subclass may log in as another user.
	 */
	private static final Set<Class<?>> TRANSPARENT = Set.of(DelegatingDataSource.class,
			LazyConnectionDataSourceProxy.class, TransactionAwareDataSourceProxy.class);

	private DataSourceIdentity() {
	}

	/**
	 * Returns whether a transaction is known to use the same database as a bean.
	 * @param bean a {@code DataSource} of the application
	 * @param bound the {@code DataSource} to which the transaction's connection is bound
	 */
	public static boolean matches(DataSource bean, DataSource bound) {
		if (bean == bound || resourceKey(bean) == bound) {
			return true;
		}
		DataSource target = target(bean);
		return target == target(bound) && !(target instanceof AbstractRoutingDataSource);
	}

	/**
	 * Returns the {@code DataSource} behind all proxies that hand out the connections of
	 * their target.
	 */
	static DataSource target(DataSource dataSource) {
		Object next = resourceKey(dataSource);
		if (next == dataSource) {
			next = TRANSPARENT.contains(dataSource.getClass())
					? ((DelegatingDataSource) dataSource).getTargetDataSource()
					: AopProxyUtils.getSingletonTarget(dataSource);
		}
		return (next instanceof DataSource inner) ? target(inner) : dataSource;
	}

	/**
	 * Returns the key under which Spring binds the connection of a transaction to the
	 * thread. For a scoped proxy or an infrastructure proxy, the key is the proxy's
	 * target.
	 */
	private static Object resourceKey(DataSource dataSource) {
		try {
			return TransactionSynchronizationUtils.unwrapResourceIfNecessary(dataSource);
		}
		catch (BeansException ex) {
			// The bean's scope is not active, so no transaction of this thread uses it
			return dataSource;
		}
	}

}
