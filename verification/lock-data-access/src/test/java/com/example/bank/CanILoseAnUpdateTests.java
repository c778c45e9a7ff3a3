package com.example.bank;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.stream.Stream;

import com.example.bank.Teller.Way;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.reads.SessionCacheRefresher;
import io.quorumlock.spring.transaction.TransactionListeners;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.Project;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import jakarta.persistence.EntityManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two instances add to one balance. In each round, both have made their earlier read
 * before either takes the lock, so one of them has read an outdated balance. The results
 * must be those in the table of the guarantees page.
 */
@Tag("gate")
@ExtendWith(OutputCaptureExtension.class)
class CanILoseAnUpdateTests {

	private static final List<String> LIBRARIES = List.of("JPA", "Spring Data JPA", "Spring Data JDBC", "JdbcClient",
			"jOOQ", "MyBatis");

	private static final int ROUNDS = Cases.count(2, 20);

	private static final String READ_COMMITTED = "PostgreSQL, or MariaDB with READ COMMITTED";

	private static final String OLDER_MARIADB = "MariaDB before 11.6.2";

	private static final String NEWER_MARIADB = "MariaDB from 11.6.2 on";

	private static final String COUNTED = "All updates count";

	private static final String WARNED = "Warning";

	private static final String REFUSED = "Warning, and calls fail";

	private static final String SNAPSHOT_ISOLATION = "spring.datasource.hikari.connection-init-sql="
			+ "set innodb_snapshot_isolation = ";

	private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

	private final ExecutorService callers = Executors.newCachedThreadPool();

	private final RestClient web = RestClient.create();

	private CapturedOutput log;

	private JdbcTemplate database;

	@BeforeEach
	void capture(CapturedOutput output) {
		this.log = output;
	}

	@AfterEach
	void stop() {
		this.callers.shutdownNow();
		this.instances.forEach(ConfigurableApplicationContext::close);
	}

	@TestFactory
	Stream<DynamicTest> onPostgreSql() {
		start(PostgresDatabase.create().url());
		return published(READ_COMMITTED);
	}

	@TestFactory
	@Installed("mariadbd")
	@Tag("slow")
	Stream<DynamicTest> onMariaDbWithItsDefaults() {
		String url = SharedDatabases.mariaDb();
		start(url);
		return published(hasSnapshotIsolationByDefault(url) ? NEWER_MARIADB : OLDER_MARIADB);
	}

	@TestFactory
	@Installed("mariadbd")
	@Tag("slow")
	Stream<DynamicTest> onMariaDbWithSnapshotIsolationSwitchedOver() {
		String url = SharedDatabases.mariaDb();
		boolean byDefault = hasSnapshotIsolationByDefault(url);
		start(url, SNAPSHOT_ISOLATION + (byDefault ? "off" : "on"));
		return published(byDefault ? OLDER_MARIADB : NEWER_MARIADB);
	}

	@TestFactory
	@Tag("slow")
	@Installed("mariadbd")
	Stream<DynamicTest> mariaDbWithReadCommittedIsLikePostgreSql() {
		start(SharedDatabases.mariaDb(), SNAPSHOT_ISOLATION + "on",
				"spring.datasource.hikari.transaction-isolation=TRANSACTION_READ_COMMITTED");
		return published(READ_COMMITTED);
	}

	@Test
	@Tag("slow")
	void withoutTheRefreshHalfOfTheUpdatesAreLost() throws Exception {
		start(PostgresDatabase.create().url(), "lock.refresh-entities=false");
		assertThat(outcome(new Way("Spring Data JPA", false, true, true))).isEqualTo(ROUNDS + " updates are lost");
	}

	@Test
	@Tag("slow")
	void entityWithoutATableDoesNotEndTheTransactionOnPostgreSql() {
		start(PostgresDatabase.create().url());
		ConfigurableApplicationContext bank = this.instances.get(0);
		bank.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
			this.database.update("update account set balance = 10");
			bank.getBean(EntityManager.class).createNativeQuery("select 1 as id", Total.class).getResultList();
			bank.getBean(Deposits.class).add(1, bank.getBean("JPA", Access.class));
		});
		assertThat(this.database.queryForObject("select balance from account", Integer.class)).isEqualTo(11);
		assertThat(this.log.getAll()).doesNotContain("may work on data that was read before its lock");
	}

	/** Decides by the version, as the heads of the table's rows do. */
	private static boolean hasSnapshotIsolationByDefault(String url) {
		String version = new JdbcTemplate(new DriverManagerDataSource(url)).queryForObject("select version()",
				String.class);
		int[] numbers = Arrays.stream(Objects.requireNonNull(version).split("[.-]"))
			.limit(3)
			.mapToInt(Integer::parseInt)
			.toArray();
		return Arrays.compare(numbers, new int[] { 11, 6, 2 }) >= 0;
	}

	private void start(String url, String... properties) {
		for (int i = 0; i < 2; i++) {
			this.instances.add(new SpringApplicationBuilder(BankApplication.class).properties(TestTimeouts.properties())
				.properties("spring.application.name=bank", "spring.datasource.url=" + url, "server.address=127.0.0.1",
						"server.port=0", "lock.restart-guard=0")
				.properties(properties)
				.run());
		}
		assertThat(this.log.getAll()).doesNotContain("Deposits.add(");
		this.database = this.instances.get(0).getBean(JdbcTemplate.class);
		this.database.batchUpdate("create table account (id int primary key, balance int)",
				"insert into account values (1, 0)");
	}

	/** Compares each library with the row of the table that has this head. */
	private Stream<DynamicTest> published(String head) {
		return DynamicTest.stream(LIBRARIES.stream(), (name) -> name, (name) -> assertPublished(name, head));
	}

	private void assertPublished(String library, String head) throws Exception {
		String page = Files.readString(Project.ROOT.resolve("src/docs/guarantees.adoc")).replace("`", "");
		assertThat(page.substring(page.indexOf("[#lost-updates]"), page.indexOf("[#ways]"))).contains(library);
		String[] row = page.lines()
			.filter((line) -> line.startsWith("| " + head + " | "))
			.findFirst()
			.orElseThrow()
			.split(" \\| ", -1);
		for (int choices = 0; choices < 8; choices++) {
			Way way = new Way(library, (choices & 4) != 0, (choices & 2) != 0, (choices & 1) != 0);
			String published = row[way.outerTransaction() ? 2 : 1];
			// A transaction that has read nothing has no snapshot to contradict
			assertThat(outcome(way)).as("%s", way)
				.isIn(COUNTED, WARNED, REFUSED)
				.isEqualTo((published.equals(REFUSED) && !way.earlierRead()) ? WARNED : published);
		}
	}

	private String outcome(Way way) throws Exception {
		this.database.update("update account set balance = 0");
		int logged = this.log.getAll().length();
		Phaser bothHaveRead = new Phaser(2);
		List<Callable<Object>> deposits = new ArrayList<>();
		for (ConfigurableApplicationContext instance : this.instances) {
			// Each way has to earn its own warning, as if the application had just
			// started
			SessionCacheRefresher reads = Objects.requireNonNull(instance.getBean(TransactionListeners.class).reads());
			((WarnOnce) ReflectionTestUtils.getField(reads, "warnOnce")).reset();
			instance.getBean(Teller.class).meanwhile = bothHaveRead::arriveAndAwaitAdvance;
			deposits.add(Executors.callable(() -> deposit(instance, way)));
		}
		List<Throwable> failures = new ArrayList<>();
		for (int round = 0; round < ROUNDS; round++) {
			for (Future<Object> deposit : this.callers.invokeAll(deposits)) {
				try {
					deposit.get();
				}
				catch (ExecutionException ex) {
					failures.add(ex.getCause());
				}
			}
		}
		int lost = 2 * ROUNDS - failures.size()
				- this.database.queryForObject("select balance from account", Integer.class);
		if (this.log.getAll()
			.substring(logged)
			.lines()
			.anyMatch((line) -> line.contains("WARN") && line.contains("Deposits.add("))) {
			return failures.isEmpty() ? WARNED : refused(failures, lost);
		}
		assertThat(failures).as("%s", way).isEmpty();
		return (lost == 0) ? COUNTED : lost + " updates are lost";
	}

	private static String refused(List<Throwable> failures, int lost) {
		assertThat(failures).hasOnlyElementsOfTypes(ConcurrencyFailureException.class, HttpServerErrorException.class);
		assertThat(lost).as("the updates that were lost without a failure").isZero();
		return REFUSED;
	}

	private void deposit(ConfigurableApplicationContext instance, Way way) {
		if (way.webRequest()) {
			String port = instance.getEnvironment().getProperty("local.server.port");
			this.web.post().uri("http://127.0.0.1:" + port + "/deposits").body(way).retrieve().toBodilessEntity();
		}
		else {
			instance.getBean(Teller.class).deposit(way);
		}
	}

}
