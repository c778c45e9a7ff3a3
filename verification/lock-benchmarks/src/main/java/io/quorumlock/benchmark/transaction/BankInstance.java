package io.quorumlock.benchmark.transaction;

import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

import io.quorumlock.benchmark.library.DatabaseClients;
import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.library.LockClient;
import jakarta.persistence.EntityManagerFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.SharedEntityManagerCreator;

/**
 * One instance of a Spring Boot application that makes deposits under one kind of lock.
 */
final class BankInstance implements AutoCloseable {

	private final ConfigurableApplicationContext context;

	private final Accounts accounts;

	private final Guard guard;

	/** The lock of another library, which is taken around the transaction. */
	private final @Nullable LockClient client;

	/**
	 * Starts the application.
	 * @param store the address of Redis, or {@code database} again
	 * @param connections the size of its pool
	 */
	BankInstance(Guard guard, String database, String store, String namespace, int connections) {
		boolean isOnRedis = !store.equals(database);
		this.guard = guard;
		this.context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.logStartupInfo(false)
			.registerShutdownHook(false)
			.properties(Map.of("spring.datasource.url", database, "spring.datasource.hikari.maximum-pool-size",
					connections, "lock.enabled", guard.isQuorumLock(), "lock.namespace", namespace, "lock.nodes",
					isOnRedis ? store : "datasource", "lock.fence-transactions", guard == Guard.FENCED))
			.run();
		this.accounts = this.context.getBean(Accounts.class);
		DataSource pool = this.context.getBean(DataSource.class);
		this.client = switch (guard) {
			case SHEDLOCK -> isOnRedis ? Library.SHED_LOCK.connect(List.of(store)) : DatabaseClients.shedLockOn(pool);
			case SPRING_INTEGRATION -> isOnRedis ? Library.SPRING_INTEGRATION.connect(List.of(store))
					: DatabaseClients.springIntegrationOn(pool);
			case REDISSON -> Library.REDISSON.connect(List.of(store));
			default -> null;
		};
	}

	JdbcTemplate jdbc() {
		return this.context.getBean(JdbcTemplate.class);
	}

	/** Makes a deposit to an account, under the lock with the given key. */
	void deposit(long id, long key) throws InterruptedException {
		Runnable release = (this.client != null) ? this.client.acquire("accounts-" + key) : null;
		switch (this.guard) {
			case ROW -> this.accounts.depositUnderRowLock(id);
			case ADVISORY -> this.accounts.depositUnderAdvisoryLock(id, key);
			case FENCED, UNFENCED -> this.accounts.depositUnderQuorumLock(id, key);
			default -> this.accounts.deposit(id);
		}
		if (release != null) {
			release.run();
		}
	}

	@Override
	public void close() {
		if (this.client != null) {
			this.client.close();
		}
		this.context.close();
	}

	/** The application, which finds the entity in its package. */
	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		Accounts accounts(EntityManagerFactory factory, JdbcTemplate jdbc) {
			return new Accounts(SharedEntityManagerCreator.createSharedEntityManager(factory), jdbc);
		}

	}

}
