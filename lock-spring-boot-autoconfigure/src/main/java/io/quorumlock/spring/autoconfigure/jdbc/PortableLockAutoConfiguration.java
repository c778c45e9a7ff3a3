package io.quorumlock.spring.autoconfigure.jdbc;

import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.StoreChoiceAutoConfiguration;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.ConditionalOnStore;
import io.quorumlock.spring.autoconfigure.store.StoreConnector;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the portable JDBC store. It also
 * applies without the module {@code lock-portable-jdbc}, in order to report that the
 * module is missing.
 */
@AutoConfiguration(after = StoreChoiceAutoConfiguration.class, before = LockAutoConfiguration.class)
@ConditionalOnStore(PortableStoreType.class)
@Conditional(OnSingleLockDatabase.class)
@EnableConfigurationProperties({ LockProperties.class, JdbcLockProperties.class, PortableLockProperties.class })
@Lazy
@Import(FormerBeanNames.class)
public final class PortableLockAutoConfiguration {

	/**
	 * The node. It waits for Flyway and similar tools, which may create its table, and
	 * must not find it in a new schema.
	 */
	@Bean("io.quorumlock.lockPortableNode")
	@DependsOnDatabaseInitialization
	StoreConnector lockPortableNode(ConfigurableListableBeanFactory beans, Environment environment,
			JdbcLockProperties jdbc, PortableLockProperties portable, LockSettings settings) {
		if (!ClassUtils.isPresent(PortableStoreType.MODULE, beans.getBeanClassLoader())) {
			throw new InvalidLockPropertyException("lock.nodes", PortableStoreType.NAME,
					"the module of the portable JDBC store is missing",
					"Add the dependency 'io.quorumlock:lock-portable-jdbc'");
		}
		Boolean allowsFailover = Binder.get(environment).bind("lock.allow-failover", Boolean.class).orElse(null);
		requireIncarnation(portable, Boolean.TRUE.equals(allowsFailover));
		return new PortableStoreConnector(beans, jdbc, portable, settings);
	}

	private static void requireIncarnation(PortableLockProperties portable, boolean allowsFailover) {
		String property = PortableLockProperties.PREFIX + ".incarnation-query";
		if (portable.incarnationQuery() == null && !allowsFailover) {
			throw InvalidLockPropertyException.notSet(property,
					"the portable JDBC store cannot see by itself that the database has lost commits, after which a "
							+ "lock can have two holders",
					"Set it to a query for a value that changes in each failover and restore, or set "
							+ "'lock.allow-failover=true' to accept that risk. See the page 'Other databases' of the "
							+ "reference");
		}
		if (portable.incarnationQuery() == null && portable.clockQuery() != null) {
			throw InvalidLockPropertyException.notSet(property,
					"'" + PortableLockProperties.PREFIX
							+ ".clock-query' is set, and the clocks of two servers must not " + "be compared",
					"Set both queries, or remove the clock query");
		}
	}

}
