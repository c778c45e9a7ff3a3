package io.quorumlock.verification.pools;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockException;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.jdbc.Applications;
import io.quorumlock.spring.autoconfigure.redis.GeneratedCertificate;
import io.quorumlock.spring.autoconfigure.store.ConnectedNodes;
import io.quorumlock.spring.datasource.Pool;
import io.quorumlock.spring.datasource.Warnings;
import io.quorumlock.spring.datasource.Wrapper;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs locked transactions through pools and wrappers, and asks the server how the
 * connection of the locks is logged in. Each pool has a single connection. By default,
 * each pool runs with a known and an unknown wrapper, and each wrapper with some pool;
 * {@code -Dcrossing} runs all combinations.
 */
@Tag("slow")
class PoolsTests {

	private static final AtomicInteger cases = new AtomicInteger();

	private static PostgresServer server;

	private static JdbcTemplate admin;

	private static SingleConnectionDataSource adminConnection;

	/** The server asks for passwords, and leaves it to the client whether to use TLS. */
	@BeforeAll
	static void startServer() throws Exception {
		server = PostgresServer.start();
		adminConnection = new SingleConnectionDataSource(server.url(), true);
		admin = new JdbcTemplate(adminConnection);
		Path data = Path.of(admin.queryForObject("show data_directory", String.class));
		Files.setPosixFilePermissions(GeneratedCertificate.create(data, "server", "ip:127.0.0.1").key(),
				PosixFilePermissions.fromString("rw-------"));
		Files.writeString(data.resolve("pg_hba.conf"),
				"host all postgres 127.0.0.1/32 trust\nhost all all 127.0.0.1/32 md5\n");
		admin.execute("alter system set ssl = on");
		admin.execute("alter system set fsync = off");
		admin.execute("set password_encryption = md5; select pg_reload_conf()");
		Await.until("the server offers TLS", () -> "on".equals(admin.queryForObject("show ssl", String.class)));
	}

	@AfterAll
	static void stopServer() {
		if (server != null) {
			adminConnection.destroy();
			server.close();
		}
	}

	static List<Arguments> combinations() {
		List<Arguments> combinations = new ArrayList<>();
		if (Boolean.getBoolean("crossing")) {
			for (Pool pool : Pool.values()) {
				for (Wrapper wrapper : Wrapper.values()) {
					for (int bits = 0; bits < 8; bits++) {
						combinations
							.add(Arguments.of(pool, wrapper, (bits & 1) != 0, (bits & 2) != 0, (bits & 4) != 0));
					}
				}
			}
			return combinations;
		}
		List<Wrapper> known = List.of(Wrapper.DECORATOR, Wrapper.NONE, Wrapper.P6SPY, Wrapper.OPEN_TELEMETRY,
				Wrapper.LAZY, Wrapper.DATASOURCE_PROXY, Wrapper.TRANSACTION_AWARE);
		List<Wrapper> unknown = List.of(Wrapper.CUSTOM_WITH_TELEMETRY, Wrapper.ROUTING, Wrapper.AOP, Wrapper.HIDING);
		for (Pool pool : Pool.values()) {
			int i = pool.ordinal();
			combinations.add(Arguments.of(pool, known.get(i), true, true, true));
			combinations.add(Arguments.of(pool, unknown.get(i % unknown.size()), i != 1, i % 2 == 0, i != 4));
		}
		return combinations;
	}

	@ParameterizedTest(name = "{0} behind {1}, schema {2}, TLS {3}, changing credentials {4}")
	@MethodSource("combinations")
	void lockConnectionIsLoggedInLikeThoseOfThePool(Pool kind, Wrapper wrapper, boolean hasSchema, boolean tls,
			boolean rotates) throws Exception {
		String name = "case" + cases.incrementAndGet();
		String first = name + "_first";
		String second = name + "_second";
		String schema = hasSchema ? name : "public";
		admin.execute("drop schema public cascade; create schema public; create schema " + name);
		for (String user : List.of(first, second)) {
			admin.execute("create role %1$s login password '%2$s'; grant all on schema public, %3$s to %1$s"
				.formatted(user, Pool.password(user), name));
		}
		String url = "jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres";
		Pool.Settings settings = new Pool.Settings(url, first, hasSchema ? name : null, tls ? "require" : "disable", 1,
				false);
		try (Warnings warnings = new Warnings();
				RecordedLog log = new RecordedLog(ConnectedNodes.class.getName());
				Pool.Running pool = kind.start(settings)) {
			Applications.on(wrapper.around(pool.dataSource())).run((context) -> {
				assertThat(context.getBean(LockManager.class).health().toCompletableFuture().join()).isNotNull();
				admin.execute("alter table " + schema + ".lock_name add column pid int default pg_backend_pid()");
				assertThat(loginOfLockedTransaction(context, schema, "first"))
					.isEqualTo(first + " " + tls + " of-the-pool");
				if (rotates) {
					pool.rotation().to(second);
					admin.execute("reassign owned by %1$s to %2$s; drop owned by %1$s; drop role %1$s".formatted(first,
							second));
					awaitLock(context.getBean(LockManager.class));
					assertThat(loginOfLockedTransaction(context, schema, "second"))
						.isEqualTo(second + " " + tls + " of-the-pool");
				}
			});
			assertThat(log.lines()).singleElement().satisfies((line) -> {
				assertThat(line.contains("Connections come from the DataSource itself")).as(line)
					.isEqualTo(wrapper == Wrapper.HIDING || (!wrapper.isKnown() && kind == Pool.CREDENTIALS_ADAPTER));
				assertThat(line.contains("If it is a pool")).as(line)
					.isEqualTo(!wrapper.isKnown() && kind == Pool.CREDENTIALS_ADAPTER);
				assertThat(line).doesNotContain("p1anted");
			});
			assertThat(
					admin.queryForList("select schemaname from pg_tables where tablename = 'lock_name'", String.class))
				.containsExactly(schema);
			Await.until("no advisory lock is left",
					() -> admin.queryForList("select 1 from pg_locks where locktype = 'advisory'"),
					(seen) -> seen.isEmpty());
			assertThat(new JdbcTemplate(pool.dataSource()).queryForObject("show lock_timeout", String.class))
				.isEqualTo("0");
			assertThat(warnings.lines()).isEmpty();
		}
		finally {
			admin.execute("drop schema " + name + " cascade");
		}
	}

	private static String loginOfLockedTransaction(ApplicationContext context, String schema, String lock)
			throws InterruptedException {
		TransactionTemplate transactions = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
		JdbcTemplate jdbc = new JdbcTemplate(context.getBean(DataSource.class));
		return context.getBean(LockManager.class).execute(LeaseRequest.of(lock), (lease) -> {
			Long fence = transactions.execute((status) -> jdbc
				.queryForObject("select token from lock_fence where name = ?", Long.class, "shop/" + lock));
			assertThat(fence).isEqualTo(lease.fencingToken().value());
			return admin.queryForObject(
					"select concat_ws(' ', usename, ssl::text, application_name) from " + schema + ".lock_name "
							+ "join pg_stat_activity using (pid) join pg_stat_ssl using (pid) where name = ?",
					String.class, "shop/" + lock);
		});
	}

	/** The call that finds out that the user is gone may fail. */
	private static void awaitLock(LockManager locks) {
		Await.until("a lock is granted again", () -> {
			try {
				locks.acquire(LeaseRequest.of("again")).close();
				return true;
			}
			catch (LockException ex) {
				return false;
			}
			catch (InterruptedException ex) {
				throw new IllegalStateException(ex);
			}
		});
	}

}
