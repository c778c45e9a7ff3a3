package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for keeping locks in a database.
 *
 * @param initializeSchema When the library creates its tables if they are missing. Set it
 * to 'never' if you create the tables yourself, for example with Flyway or Liquibase.
 * @param tablePrefix Prefix of the names of the library's tables. It may include a
 * schema, as in 'infrastructure.lock_'.
 * @param url JDBC URL of the database in which the locks are kept. Set it to keep the
 * locks apart from the application's data, or to bypass a proxy. The library neither
 * needs nor creates a DataSource bean for it. If not set, locks in a database use the
 * application's DataSource, or its R2DBC database if it has no DataSource.
 * @param username User name with which the library connects to 'lock.jdbc.url' or to the
 * R2DBC database. If not set, it is the user in the URL or in the R2DBC settings.
 * @param password Password with which the library connects to 'lock.jdbc.url' or to the
 * R2DBC database. If not set, it is the password in the URL or in the R2DBC settings.
 * @param fenceWaitMode Who enforces 'lock.fence-wait-time' on PostgreSQL. Set it to
 * 'client' if you reach Amazon RDS Proxy under a host name of your own, also on MySQL and
 * MariaDB.
 */
@ConfigurationProperties("lock.jdbc")
public record JdbcLockProperties(@DefaultValue("always") InitializeSchema initializeSchema,
		@DefaultValue("lock_") String tablePrefix, @Nullable String url, @Nullable String username,
		@Nullable String password, @DefaultValue("auto") FenceWaitMode fenceWaitMode) {

	/**
	 * Spring asks for the hash code of each bean at startup, and the generated method
	 * would make the JVM create classes for all components.
	 */
	@Override
	@SuppressWarnings("checkstyle:EqualsHashCode") // The record generates equals()
	public int hashCode() {
		return Objects.hashCode(this.tablePrefix);
	}

	/** Leaves out the URL and the credentials, which may contain secrets. */
	@Override
	public String toString() {
		return "JdbcLockProperties[initializeSchema=" + this.initializeSchema + ", tablePrefix=" + this.tablePrefix
				+ "]";
	}

	/**
	 * When to create the tables.
	 */
	public enum InitializeSchema {

		/** Creates missing tables in any database. */
		ALWAYS,

		/** Creates missing tables only in an embedded database. */
		EMBEDDED,

		/** Never creates tables. */
		NEVER

	}

	/**
	 * Who ends the wait of a fenced transaction on PostgreSQL.
	 */
	public enum FenceWaitMode {

		/** The client behind RDS Proxy and without a pooler, and otherwise the server. */
		AUTO,

		/** The server, through two calls of {@code set_config} in each transaction. */
		SERVER,

		/** The client, which cancels the statement or closes the connection. */
		CLIENT

	}

}
