package io.quorumlock.spring.autoconfigure.jdbc;

import java.io.File;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.store.NoStorePolicy;
import org.jspecify.annotations.Nullable;

/**
 * Translates the options of an R2DBC driver into a JDBC URL. An option that is neither
 * translated nor known to be irrelevant is refused, because it may decide which server or
 * schema is reached, or how the connection is protected.
 */
final class R2dbcOptions {

	/** The options of the pool, and those that tune a driver. */
	private static final Set<String> IRRELEVANT = Set.of("acquireRetry", "backgroundEvictionInterval", "initialSize",
			"maxAcquireTime", "maxCreateConnectionTime", "maxIdleTime", "maxLifeTime", "maxSize", "maxValidationTime",
			"minIdle", "poolName", "registerJmx", "validationDepth", "validationQuery", "connectTimeout",
			"lockWaitTimeout", "socketTimeout", "statementTimeout", "allowMultiQueries", "allowPipelining",
			"applicationName", "autocommit", "autodetectExtensions", "compatibilityMode", "compressionAlgorithms",
			"connectionAttributes", "connectionTimeZone", "createDatabaseIfNotExist", "errorResponseLogLevel",
			"fetchSize", "forceBinary", "forceConnectionTimeZoneToSession", "isolationLevel", "loopResources",
			"noticeLogLevel", "preferAttachedBuffers", "prepareCacheSize", "preparedStatementCacheQueries",
			"preserveInstants", "queryCacheSize", "serverZoneId", "tcpAbortiveClose", "tcpKeepAlive", "tcpNoDelay",
			"timeZone", "timezone", "tinyInt1isBit", "useServerPrepStmts", "useServerPrepareStatement", "zeroDate");

	/** The settings of a PostgreSQL session that do not matter for locks. */
	private static final Pattern IRRELEVANT_SETTING = Pattern.compile("(?i)\\w+_timeout|application_name|timezone");

	private static final Pattern HOST = Pattern.compile("[\\w.-]+|\\[[0-9a-fA-F:.]+]");

	private static final Pattern DATABASE = Pattern.compile("[\\w.$-]*");

	/** The options that have not been translated yet. */
	private final Map<String, Object> left;

	private final Map<String, String> properties = new HashMap<>();

	R2dbcOptions(Map<String, Object> options) {
		this.left = new TreeMap<>(options);
	}

	JdbcUrl toJdbc() {
		String driver = take("driver", "");
		String protocol = take("protocol", "");
		if (driver.equals("pool")) {
			String[] parts = protocol.split(":", 2);
			driver = parts[0];
			protocol = (parts.length > 1) ? parts[1] : "";
		}
		copy("user", "user");
		copy("password", "password");
		String url = switch (driver) {
			case "postgresql", "postgres" -> postgres(protocol);
			case "mysql" -> mySql(protocol);
			case "mariadb" -> mariaDb(protocol);
			case "h2" -> h2(protocol);
			default -> throw InvalidLockPropertyException.notSet("lock.nodes",
					"the only store of the application is an R2DBC database with the driver '" + driver
							+ "', on which locks do not work",
					NoStorePolicy.advice());
		};
		this.left.keySet().removeAll(IRRELEVANT);
		if (!this.left.isEmpty()) {
			throw untranslatable(String.join("', '", this.left.keySet()));
		}
		return new JdbcUrl(url, this.properties);
	}

	private String postgres(String protocol) {
		String mode = sslMode("sslmode", "verify-full", Map.of("disable", "disable", "allow", "allow", "prefer",
				"prefer", "require", "require", "verify-ca", "verify-ca", "verify-full", "verify-full"));
		if (!copyFile("sslRootCert", "sslrootcert") && mode.startsWith("verify")) {
			// The R2DBC driver trusts what the JVM trusts, the JDBC driver a file of its
			// own
			this.properties.put("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
		}
		sessionSettings().forEach((name, value) -> {
			if (name.equalsIgnoreCase("search_path")) {
				this.properties.put("currentSchema", value);
			}
			else if (!IRRELEVANT_SETTING.matcher(name).matches()) {
				throw untranslatable("options");
			}
		});
		copy("currentSchema", "currentSchema");
		copy("schema", "currentSchema");
		return server("postgresql", protocol);
	}

	private Map<String, String> sessionSettings() {
		Map<String, String> settings = new HashMap<>();
		if (this.left.get("options") instanceof Map<?, ?> map) {
			this.left.remove("options");
			map.forEach((name, value) -> settings.put(name.toString(), value.toString()));
		}
		for (String setting : take("options", "").split(";", -1)) {
			String[] parts = setting.split("=", 2);
			if (!setting.isBlank()) {
				settings.put(parts[0].strip(), (parts.length > 1) ? parts[1] : "");
			}
		}
		return settings;
	}

	private String mySql(String protocol) {
		sslMode("sslMode", "VERIFY_IDENTITY", Map.of("disabled", "DISABLED", "preferred", "PREFERRED", "required",
				"REQUIRED", "verify-ca", "VERIFY_CA", "verify-identity", "VERIFY_IDENTITY"));
		copy("tlsVersion", "tlsVersions");
		return server("mysql", protocol);
	}

	private String mariaDb(String protocol) {
		sslMode("sslMode", "verify-full",
				Map.of("disable", "disable", "trust", "trust", "verify-ca", "verify-ca", "verify-full", "verify-full"));
		copyFile("serverSslCert", "serverSslCert");
		copy("tlsProtocol", "enabledSslProtocolSuites");
		return server("mariadb", protocol);
	}

	private String h2(String protocol) {
		if (!protocol.equals("mem") && !protocol.equals("file")) {
			throw untranslatable("protocol");
		}
		StringBuilder url = new StringBuilder("jdbc:h2:" + protocol + ":" + take("database", ""));
		for (String setting : take("options", "").split(";", -1)) {
			url.append(setting.isBlank() ? "" : ";" + setting);
		}
		for (String name : new TreeMap<>(this.left).keySet()) {
			if (name.equals(name.toUpperCase(Locale.ROOT))) {
				url.append(';').append(name).append('=').append(take(name, ""));
			}
		}
		return url.toString();
	}

	private String server(String scheme, String protocol) {
		if (!protocol.isEmpty()) {
			throw untranslatable("protocol");
		}
		String host = take("host", "");
		String port = take("port", "");
		String database = take("database", "");
		if (!HOST.matcher(host).matches()) {
			throw untranslatable("host");
		}
		if (!DATABASE.matcher(database).matches()) {
			throw untranslatable("database");
		}
		return "jdbc:" + scheme + "://" + host + (port.isEmpty() ? "" : ":" + port) + "/" + database;
	}

	/**
	 * Translates the TLS mode. An explicit mode wins over the flag that {@code r2dbcs:}
	 * sets.
	 * @return the mode for the JDBC driver, or an empty string for its default
	 */
	private String sslMode(String property, String strictest, Map<String, String> modes) {
		boolean isSecure = Boolean.parseBoolean(take("ssl", "false"));
		String given = take("sslMode", take("sslmode", "")).toLowerCase(Locale.ROOT).replace('_', '-');
		String mode = given.isEmpty() ? (isSecure ? strictest : "") : modes.get(given);
		if (mode == null) {
			throw untranslatable("sslMode");
		}
		if (!mode.isEmpty()) {
			this.properties.put(property, mode);
		}
		return mode;
	}

	/**
	 * Copies an option that names a file, and returns whether it was set. The R2DBC
	 * drivers also accept a class path resource or the content itself, which are refused
	 * here.
	 */
	private boolean copyFile(String option, String property) {
		String path = take(option);
		if (path == null) {
			return false;
		}
		if (!new File(path).isFile()) {
			throw untranslatable(option);
		}
		this.properties.put(property, path);
		return true;
	}

	private void copy(String option, String property) {
		String value = take(option);
		if (value != null) {
			this.properties.put(property, value);
		}
	}

	private String take(String option, String otherwise) {
		return Objects.requireNonNullElse(take(option), otherwise);
	}

	private @Nullable String take(String option) {
		Object value = this.left.remove(option);
		if (value == null) {
			return null;
		}
		if (value instanceof Enum<?> constant) {
			return constant.name();
		}
		if (value instanceof CharSequence || value instanceof Number || value instanceof Boolean) {
			return value.toString();
		}
		// For example, a supplier of passwords
		throw untranslatable(option);
	}

	private static InvalidLockPropertyException untranslatable(String option) {
		return refusal("its option '" + option + "' cannot be translated");
	}

	static InvalidLockPropertyException refusal(String reason) {
		return InvalidLockPropertyException.notSet(JdbcUrl.PROPERTY,
				"locks reach the R2DBC database of the application through JDBC, and " + reason,
				"Set 'lock.jdbc.url' to a JDBC URL of the same database, with its options for TLS and the schema, and "
						+ "the login in 'lock.jdbc.username' and 'lock.jdbc.password'");
	}

}
