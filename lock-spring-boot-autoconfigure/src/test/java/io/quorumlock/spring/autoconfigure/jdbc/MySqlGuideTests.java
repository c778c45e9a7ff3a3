package io.quorumlock.spring.autoconfigure.jdbc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.testkit.Project;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.liquibase.autoconfigure.LiquibaseAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizationAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** Follows the section on MySQL and MariaDB of the reference, with its very blocks. */
@Tag("slow")
class MySqlGuideTests {

	private static final Pattern BLOCK = Pattern.compile("(?s)\\[source,yaml]\\R----\\R(.*?)\\R----");

	@TempDir
	Path folder;

	@Test
	@Installed("mysqld")
	void onMySql() throws IOException {
		follow(SharedDatabases.mySql());
	}

	@Test
	@Installed("mariadbd")
	void onMariaDb() throws IOException {
		follow(SharedDatabases.mariaDb());
	}

	private void follow(String url) throws IOException {
		JdbcTemplate admin = new JdbcTemplate(new DriverManagerDataSource(url));
		admin.execute("create table account (balance int)");
		admin.execute("insert into account values (0)");
		admin.execute("create user shop@'127.0.0.%' identified by 'of-shop'");
		admin.execute("create user shop_owner@'127.0.0.%' identified by 'of-owner'");
		admin.execute("grant select, insert, update, delete on * to shop@'127.0.0.%'");
		admin.execute("grant all on * to shop_owner@'127.0.0.%'");
		Path changelog = Files.writeString(this.folder.resolve("changelog.yaml"), block("databaseChangeLog:"));
		ApplicationContextRunner application = with(block("liquibase:"), new ApplicationContextRunner())
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, DataSourceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class, JdbcTemplateAutoConfiguration.class,
					TransactionAutoConfiguration.class, TransactionManagerCustomizationAutoConfiguration.class,
					LiquibaseAutoConfiguration.class, LockAutoConfiguration.class, JdbcLockAutoConfiguration.class,
					TransactionFenceAutoConfiguration.class))
			.withUserConfiguration(Accounts.class)
			.withPropertyValues(TestTimeouts.properties())
			.withPropertyValues("spring.datasource.url=" + url.replaceFirst("\\?.*", "?allowPublicKeyRetrieval=true"),
					"DB_PASSWORD=of-shop", "DB_OWNER_PASSWORD=of-owner", "spring.liquibase.analytics-enabled=false",
					"spring.liquibase.change-log=file:" + changelog);
		with(block("transaction-isolation:"), application).run((context) -> {
			assertThat(context.getBean(JdbcTemplate.class).queryForObject("select current_user()", String.class))
				.isEqualTo("shop@127.0.0.%");
			assertThat(countedOfTwoDeposits(context)).isEqualTo(2);
			assertThat(admin.queryForList("select name from lock_fence")).hasSize(1);
		});
		application.run((context) -> assertThat(countedOfTwoDeposits(context)).as("with the default level").isOne());
	}

	/** The second deposit is made in a transaction that has read before the first. */
	private static int countedOfTwoDeposits(ApplicationContext context) {
		Accounts accounts = context.getBean(Accounts.class);
		int before = accounts.balance();
		try {
			context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
				accounts.balance();
				CompletableFuture.runAsync(accounts::deposit, (task) -> new Thread(task).start()).join();
				accounts.deposit();
			});
		}
		catch (ConcurrencyFailureException ex) {
			// From 11.6.2 on, MariaDB rolls back instead of losing the first deposit
		}
		return accounts.balance() - before;
	}

	private static ApplicationContextRunner with(String yaml, ApplicationContextRunner application) throws IOException {
		PropertySource<?> source = new YamlPropertySourceLoader()
			.load(yaml, new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)))
			.get(0);
		return application.withInitializer((context) -> context.getEnvironment().getPropertySources().addLast(source));
	}

	private static String block(String key) throws IOException {
		return BLOCK.matcher(Files.readString(Project.ROOT.resolve("src/docs/database.adoc")))
			.results()
			.map((block) -> block.group(1))
			.filter((block) -> block.contains(key))
			.findFirst()
			.orElseThrow();
	}

	static class Accounts {

		private final JdbcTemplate jdbc;

		Accounts(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		public int balance() {
			return this.jdbc.queryForObject("select balance from account", Integer.class);
		}

		@Transactional
		@DistributedLock("account")
		public void deposit() {
			this.jdbc.update("update account set balance = ?", balance() + 1);
		}

	}

}
