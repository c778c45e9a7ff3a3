package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.store.UnusedStoreProbe;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryOptions;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.r2dbc.OptionsCapableConnectionFactory;

/**
 * Finds the database behind the R2DBC {@link ConnectionFactory} of the application. It
 * reads the options with which Spring Boot has really built the factory, so connection
 * details, {@code spring.r2dbc.properties} and customizers all count.
 */
final class R2dbcDatabase {

	static final String FACTORY = "io.r2dbc.spi.ConnectionFactory";

	static final String OPTIONS = "org.springframework.boot.r2dbc.OptionsCapableConnectionFactory";

	private R2dbcDatabase() {
	}

	/**
	 * Returns the JDBC URL of the R2DBC database.
	 * @throws InvalidLockPropertyException if its options cannot be translated
	 */
	static JdbcUrl of(BeanFactory beans) {
		return of(beans.getBean(ConnectionFactory.class));
	}

	/**
	 * Returns the JDBC URL of the R2DBC database, or {@code null} if there is no single
	 * such database or its options cannot be translated.
	 */
	static @Nullable JdbcUrl find(ConfigurableListableBeanFactory beans) {
		if (UnusedStoreProbe.beans(beans, ConnectionFactory.class).isEmpty()) {
			// A lazy bean is not created merely to look at its database
			return null;
		}
		ConnectionFactory factory = beans.getBeanProvider(ConnectionFactory.class).getIfUnique();
		try {
			return (factory != null) ? of(factory) : null;
		}
		catch (InvalidLockPropertyException ex) {
			return null;
		}
	}

	private static JdbcUrl of(ConnectionFactory factory) {
		OptionsCapableConnectionFactory built = OptionsCapableConnectionFactory.unwrapFrom(factory);
		if (built == null) {
			throw R2dbcOptions.refusal("its ConnectionFactory does not tell what it connects to");
		}
		ConnectionFactoryOptions options = built.getOptions();
		Map<String, Object> values = new TreeMap<>();
		// A filter is the only way to list the options
		ConnectionFactoryOptions.builder().from(options, (option) -> {
			values.put(option.name(), Objects.requireNonNull(options.getValue(option)));
			return false;
		});
		return new R2dbcOptions(values).toJdbc();
	}

}
