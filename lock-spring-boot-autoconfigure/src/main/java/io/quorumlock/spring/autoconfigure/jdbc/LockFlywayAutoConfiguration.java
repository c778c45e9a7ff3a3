package io.quorumlock.spring.autoconfigure.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that lets Flyway begin in a schema
 * that has nothing but the tables for locks. Flyway takes it for one with data of unknown
 * origin otherwise, and the application would not start.
 */
@AutoConfiguration
@ConditionalOnClass(FlywayConfigurationCustomizer.class)
@EnableConfigurationProperties(LockProperties.class)
public final class LockFlywayAutoConfiguration {

	@Bean
	FlywayConfigurationCustomizer lockTablesFlywayCustomizer(LockProperties properties) {
		return (configuration) -> {
			if (configuration.getDataSource() != null && !configuration.isBaselineOnMigrate()
					&& hasOnlyLocks(configuration.getDataSource(), properties.jdbc().tablePrefix())) {
				// Below the first migration, so that all of them run
				configuration.baselineOnMigrate(true).baselineVersion("0");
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
			// Flyway says it better
			return false;
		}
		String own = prefix.substring(prefix.indexOf('.') + 1).toLowerCase(Locale.ROOT);
		return !tables.isEmpty() && tables.stream()
			.allMatch((table) -> table.startsWith(own) && Schema.TABLES.contains(table.substring(own.length())));
	}

}
