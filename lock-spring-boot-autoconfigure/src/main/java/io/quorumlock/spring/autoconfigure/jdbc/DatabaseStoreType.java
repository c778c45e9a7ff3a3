package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.quorumlock.jdbc.store.SupportedDatabases;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.spring.autoconfigure.store.StoreReason;
import io.quorumlock.spring.autoconfigure.store.StoreType;
import io.quorumlock.spring.boot.BeanNames;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.env.Environment;

/** A database that is reached through JDBC, as a type of store. */
final class DatabaseStoreType implements StoreType {

	@Override
	public String description() {
		return "a database";
	}

	@Override
	public String subject() {
		return "The database";
	}

	@Override
	public String beanName() {
		return "io.quorumlock.lockDatabaseNode";
	}

	@Override
	public String example() {
		return DatabaseNode.NAME;
	}

	@Override
	public boolean claims(String entry) {
		return entry.equals(DatabaseNode.NAME);
	}

	@Override
	public int votes(int entries) {
		return 1;
	}

	@Override
	public Optional<StoreReason> reason(ConfigurableListableBeanFactory beans, Environment environment) {
		if (OnJdbcUrl.isSet(environment)) {
			return Optional.of(StoreReason.JDBC_URL);
		}
		if (!new DataSourceBeans(beans).isEmpty()) {
			return Optional.of(StoreReason.DATA_SOURCE);
		}
		return hasR2dbc(beans) ? Optional.of(StoreReason.R2DBC) : Optional.empty();
	}

	/**
	 * Returns whether the application has an R2DBC database. The answer is always no
	 * during ahead-of-time processing, which would fix the choice of the store at build
	 * time. An existing application may get its Redis servers only at run time.
	 */
	private static boolean hasR2dbc(ConfigurableListableBeanFactory beans) {
		return !Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING)
				&& !BeanNames.ofType(beans, R2dbcDatabase.FACTORY).isEmpty();
	}

	@Override
	public Absence absence() {
		return new Absence("the application has no DataSource, or several",
				"Define a DataSource, or mark one of several with @LockDataSource. You can also set "
						+ "'lock.jdbc.url', or list only Redis servers");
	}

	@Override
	public @Nullable String remedy(NodeProblem problem) {
		return switch (problem.kind()) {
			case UNREACHABLE, SILENT -> "Check that the database is running, that the host and the port in its URL "
					+ "are correct, and that no firewall blocks the connection";
			case CREDENTIALS -> "Correct the credentials of the database under 'spring.datasource'. With "
					+ "'lock.jdbc.url' or R2DBC, correct 'lock.jdbc.username' and 'lock.jdbc.password', or the "
					+ "credentials in the URL or under 'spring.r2dbc'";
			case PERMISSION -> "Allow the database user to select, insert, update and delete in the tables for "
					+ "locks. See 'Tables' on the page 'Databases' of the reference";
			case TLS -> "Enable TLS on the database, or correct the TLS options in its URL. Also check that its "
					+ "certificate is trusted";
			case REPLICA -> "Connect to the primary server, not to a replica or a read-only database. If a proxy "
					+ "splits reads from writes, let it send all statements of this user to the primary, or bypass "
					+ "it with 'lock.jdbc.url' and set 'lock.fence-transactions' to true";
			case REFUSED -> "Fix the problem that the reason names, in the database or in the settings of the "
					+ "connection. The log of the database may have details";
			case OTHER -> "Look for the cause in the log of the application, and check that the JDBC driver fits "
					+ "the version of the database";
			case TABLES -> "Add that script to your migrations, or let the application create the tables with "
					+ "'lock.jdbc.initialize-schema=always' and a user that may do so. Or let an administrator "
					+ "run these statements in the application's database:%n%n%s".formatted(problem.script());
			case GRANTS -> "Let the owner of the tables run these statements. If the database user changes "
					+ "regularly, grant the rights to a role that all these "
					+ "users have:%n%n%s".formatted(problem.script());
			default -> null;
		};
	}

	@Override
	public Map<String, Class<?>> properties() {
		return Map.of("lock.jdbc", JdbcLockProperties.class);
	}

	@Override
	public String advice() {
		return "For locks in a database, define a DataSource, mark one of several with @LockDataSource, or set "
				+ "'lock.jdbc.url'. The supported databases are " + SupportedDatabases.NAMES;
	}

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
		hints.resources().registerPattern("io/quorumlock/jdbc/*.sql");
		for (String name : List.of(R2dbcDatabase.FACTORY, R2dbcDatabase.OPTIONS, MissingFenceAutoConfiguration.ANY,
				MissingFenceAutoConfiguration.MONGODB, MissingFenceAutoConfiguration.REACTIVE,
				"org.mariadb.jdbc.Connection", "org.postgresql.PGConnection")) {
			hints.reflection().registerTypeIfPresent(loader, name);
		}
		FenceObstacleFinder.DRIVERS.forEach((name) -> hints.reflection().registerTypeIfPresent(loader, name));
		hints.reflection()
			.registerTypeIfPresent(loader, "com.mysql.cj.jdbc.ConnectionImpl",
					(type) -> type.withMethod("getProperties", List.of(), ExecutableMode.INVOKE));
	}

}
