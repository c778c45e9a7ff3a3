package io.quorumlock.spring.autoconfigure.jdbc;

import javax.sql.DataSource;

import io.quorumlock.jdbc.JdbcLeaseNode;
import io.quorumlock.spring.autoconfigure.ConditionalOnSetting;
import io.quorumlock.spring.autoconfigure.node.DatabaseNode;
import io.quorumlock.spring.autoconfigure.node.OtherStore;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that finds instances with locks in a
 * database of the application while this one keeps them elsewhere.
 */
@AutoConfiguration
@ConditionalOnClass({ JdbcLeaseNode.class, DataSourceBuilder.class, SimpleDriverDataSource.class })
@ConditionalOnSetting(value = "lock.enabled", missing = true)
@EnableConfigurationProperties(LockProperties.class)
@Lazy
public final class OtherDatabaseAutoConfiguration {

	@Bean
	OtherStore.Finder lockOtherDatabases(ConfigurableListableBeanFactory beans, ObjectProvider<DatabaseNode> node,
			LockProperties properties) {
		return () -> {
			DataSource voting = (node.getIfAvailable() instanceof ApplicationDatabase own) ? own.dataSource() : null;
			return OtherStore.beans(beans, DataSource.class)
				.entrySet()
				.stream()
				.filter((bean) -> !bean.getValue().equals(voting))
				.<OtherStore>map((bean) -> new OtherDatabase(bean.getKey(), bean.getValue(),
						ApplicationDatabase.prefix(properties.jdbc()), voting != null))
				.toList();
		};
	}

}
