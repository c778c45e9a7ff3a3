package io.quorumlock.testkit;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import org.postgresql.ds.PGSimpleDataSource;

/**
 * The kinds of user with which an application connects to a managed PostgreSQL, such as
 * Amazon RDS or Google Cloud SQL. Neither is a superuser.
 */
public enum ManagedPostgresUser {

	/**
	 * The user that the service creates. It may create databases and roles, and may watch
	 * and end the sessions of other users.
	 */
	MASTER("createdb createrole in role pg_monitor, pg_signal_backend"),

	/** A user that may log in and owns one database, and has no other rights. */
	OWNER("");

	private static final AtomicInteger users = new AtomicInteger();

	private final String rights;

	ManagedPostgresUser(String rights) {
		this.rights = rights;
	}

	/**
	 * Creates a user of this kind, and an empty database that belongs to the user. Both
	 * last as long as the server.
	 * @param server any database of the server
	 * @return a data source without a pool, which connects as the user
	 */
	public DataSource createDatabase(PostgresDatabase server) {
		String user = name().toLowerCase(Locale.ROOT) + "_" + users.incrementAndGet();
		server.execute("create role " + user + " login " + this.rights);
		server.execute("create database " + user + " owner " + user);
		PGSimpleDataSource dataSource = new PGSimpleDataSource();
		dataSource.setUrl("jdbc:postgresql://127.0.0.1:" + server.port() + "/" + user + "?user=" + user);
		return dataSource;
	}

}
