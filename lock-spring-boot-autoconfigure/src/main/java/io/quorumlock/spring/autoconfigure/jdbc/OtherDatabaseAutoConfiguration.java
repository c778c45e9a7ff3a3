package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import io.quorumlock.jdbc.node.JdbcLeaseNode;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import io.quorumlock.spring.autoconfigure.store.UnusedStoreProbe;
import io.quorumlock.spring.boot.OptionalLibrary;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.ClassUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that detects other instances that
 * keep their locks in a database of the application while this instance keeps its locks
 * elsewhere.
 */
@AutoConfiguration
@ConditionalOnClass(JdbcLeaseNode.class)
@ConditionalOnSetting(value = "lock.enabled", missing = true)
@EnableConfigurationProperties(JdbcLockProperties.class)
@Lazy
@Import(FormerBeanNames.class)
public final class OtherDatabaseAutoConfiguration {

	@Bean("io.quorumlock.lockOtherDatabases")
	UnusedStoreProbe.Finder lockOtherDatabases(ConfigurableListableBeanFactory beans, ObjectProvider<DatabaseNode> node,
			JdbcLockProperties properties) {
		return () -> {
			DatabaseNode database = node.getIfAvailable();
			List<UnusedStoreProbe> found = new ArrayList<>();
			if (OptionalLibrary.SPRING_JDBC.isPresent(beans.getBeanClassLoader())) {
				found.addAll(ofDataSources(beans, database, properties));
			}
			found.addAll(byUrl(beans, database, properties));
			return found;
		};
	}

	private static List<UnusedStoreProbe> ofDataSources(ConfigurableListableBeanFactory beans,
			@Nullable DatabaseNode database, JdbcLockProperties properties) {
		DataSource voting = (database instanceof DataSourceStore own) ? own.dataSource() : null;
		return UnusedStoreProbe.beans(beans, DataSource.class)
			.entrySet()
			.stream()
			.filter((bean) -> !bean.getValue().equals(voting))
			.<UnusedStoreProbe>map((bean) -> new UnusedDatabaseProbe(bean.getKey(), bean.getValue(),
					DatabaseSettings.prefix(properties), database != null))
			.toList();
	}

	/**
	 * Finds the databases that have no {@code DataSource} bean: the database of
	 * {@code lock.jdbc.url}, or the R2DBC database. A database that cannot be reached
	 * through JDBC is skipped, because it cannot have kept locks either.
	 */
	private static List<UnusedStoreProbe> byUrl(ConfigurableListableBeanFactory beans, @Nullable DatabaseNode database,
			JdbcLockProperties properties) {
		JdbcUrl configured = JdbcUrl.of(properties);
		if (database instanceof JdbcUrlStore && configured == null) {
			return List.of();
		}
		JdbcUrl other = (configured != null && database == null) ? configured : r2dbc(beans);
		DataSource dataSource = (other != null) ? DriverDataSource.find(other, beans.getBeanClassLoader()) : null;
		return (dataSource != null) ? List.of(new UnusedDatabaseProbe(String.valueOf(other), dataSource,
				DatabaseSettings.prefix(properties), database != null)) : List.of();
	}

	private static @Nullable JdbcUrl r2dbc(ConfigurableListableBeanFactory beans) {
		boolean isPresent = ClassUtils.isPresent(R2dbcDatabase.FACTORY, beans.getBeanClassLoader())
				&& ClassUtils.isPresent(R2dbcDatabase.OPTIONS, beans.getBeanClassLoader());
		return isPresent ? R2dbcDatabase.find(beans) : null;
	}

}
