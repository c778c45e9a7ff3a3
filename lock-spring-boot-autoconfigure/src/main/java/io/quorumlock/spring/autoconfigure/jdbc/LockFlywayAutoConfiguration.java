package io.quorumlock.spring.autoconfigure.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.spring.autoconfigure.legacy.FormerBeanNames;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.Configuration;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that lets Flyway start in a schema
 * that contains only the tables for locks. Flyway would otherwise refuse the schema as
 * not empty, and the application would fail to start.
 */
@AutoConfiguration
@ConditionalOnClass(Flyway.class)
@EnableConfigurationProperties(JdbcLockProperties.class)
@Import(FormerBeanNames.class)
public final class LockFlywayAutoConfiguration {

	@Bean("io.quorumlock.lockTablesFlywayBaseline")
	static BeanPostProcessor lockTablesFlywayBaseline(ObjectProvider<JdbcLockProperties> properties) {
		return new BeanPostProcessor() {

			@Override
			public Object postProcessBeforeInitialization(Object bean, String name) {
				if (bean instanceof Flyway flyway && !flyway.getConfiguration().isBaselineOnMigrate()) {
					Configuration settings = flyway.getConfiguration();
					if (settings.getDataSource() != null
							&& hasOnlyLocks(settings.getDataSource(), properties.getObject().tablePrefix())) {
						// A baseline below the first migration lets all migrations run
						return Flyway.configure(settings.getClassLoader())
							.configuration(settings)
							.baselineOnMigrate(true)
							.baselineVersion("0")
							.load();
					}
				}
				return bean;
			}

		};
	}

	private static boolean hasOnlyLocks(DataSource dataSource, String prefix) {
		List<String> tables = new ArrayList<>();
		try (Connection connection = dataSource.getConnection();
				ResultSet rows = connection.getMetaData()
					.getTables(connection.getCatalog(), connection.getSchema(), "%", null)) {
			while (rows.next()) {
				if (String.valueOf(rows.getString("TABLE_TYPE")).endsWith("TABLE")) {
					tables.add(rows.getString("TABLE_NAME").toLowerCase(Locale.ROOT));
				}
			}
		}
		catch (SQLException ex) {
			// Flyway will meet the same failure, and reports it better
			return false;
		}
		String own = prefix.substring(prefix.indexOf('.') + 1).toLowerCase(Locale.ROOT);
		return !tables.isEmpty() && tables.stream()
			.allMatch((table) -> table.startsWith(own) && Schema.TABLES.contains(table.substring(own.length())));
	}

}
