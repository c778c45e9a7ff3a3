package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An advisory lock that shows, without any table, that instances keep their locks in the
 * tables. Each such connection holds an advisory lock of PostgreSQL, or a named lock of
 * MySQL or MariaDB, which ends with the connection.
 */
final class PresenceLock {

	/**
	 * The name of the advisory lock that all instances share. Other applications on the
	 * server have tables with the same names, in their databases or schemas.
	 */
	private static final String SHARED_NAME = """
			(select concat_ws('.', current_database(), c.relnamespace::regnamespace, c.relname)
				from pg_class c where c.oid = to_regclass('lock_name'))
			""";

	/** A named lock has only one owner, so the instances share a small set. */
	private static final int NAMED_LOCKS = 16;

	private final SqlRunner runner;

	PresenceLock(SqlRunner runner) {
		this.runner = runner;
	}

	/** Lets others know of this connection, which must not go through a pooler. */
	void show() throws SQLException {
		if (this.runner.dialect == Dialect.POSTGRESQL) {
			this.runner.prepare(PostgresLeaseTables.lock(SHARED_NAME)).execute();
		}
		else if (this.runner.dialect != Dialect.H2) {
			int number = 1;
			while (number <= NAMED_LOCKS && !isTrueOrRefused("get_lock(" + namedLock(number) + ", 0)")) {
				number++;
			}
		}
	}

	/** Returns whether a connection has called {@link #show()}. */
	boolean isShown() throws SQLException {
		return switch (this.runner.dialect) {
			case POSTGRESQL -> this.runner.isTrue(PostgresLeaseTables.hasAdvisoryLock(SHARED_NAME));
			case MYSQL,
					MARIADB ->
				isTrueOrRefused(IntStream.rangeClosed(1, NAMED_LOCKS)
					.mapToObj((number) -> "is_used_lock(" + namedLock(number) + ") is not null")
					.collect(Collectors.joining(" or ")));
			case H2 -> false;
		};
	}

	/**
	 * Evaluates a condition on named locks, and returns {@code true} if the cluster
	 * refuses such locks. New tables then cannot be told from dropped tables, and are
	 * quarantined once.
	 */
	private boolean isTrueOrRefused(String condition) throws SQLException {
		try {
			return this.runner.isTrue(condition + ServerIdentity.ON_THE_PRIMARY);
		}
		catch (SQLException ex) {
			if (ServerIdentity.isRefusal(ex)) {
				return true;
			}
			throw ex;
		}
	}

	/**
	 * Returns an expression for the name of a named lock. It contains a hash of the
	 * tables' location, because the names are server-wide and have at most 64 characters.
	 */
	private String namedLock(int number) {
		String prefix = this.runner.prefix;
		String tables = prefix.contains(".") ? "'" + prefix.replace(".", "") + "'"
				: "concat(database(), '" + prefix + "')";
		return "concat('lock " + number + " ', left(sha2(" + tables + ", 256), 32))";
	}

}
