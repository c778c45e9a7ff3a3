package com.example.bank;

import java.util.Arrays;
import java.util.List;

import io.quorumlock.testkit.Patience;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.junit.RealTime;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Prints what the refresh adds to a locked deposit on PostgreSQL, depending on how many
 * entities the caller has loaded. Calls with and without the refresh take turns.
 */
@RealTime
class RefreshMeasurement {

	private static final int WARM_UP = 3000;

	private static final int CALLS = 500;

	private final String url = PostgresDatabase.create().url();

	private int deposits;

	@Test
	void measure() {
		try (var with = start(true); var without = start(false)) {
			JdbcTemplate database = with.getBean(JdbcTemplate.class);
			database.batchUpdate("create table account (id int primary key, balance int)",
					"insert into account select generate_series(1, 100), 0");
			compare(with, without, 10, WARM_UP);
			for (int entities : List.of(0, 1, 10, 100)) {
				System.out.println(compare(with, without, entities, CALLS));
			}
			assertThat(database.queryForObject("select sum(balance) from account", Integer.class))
				.isEqualTo(this.deposits);
		}
	}

	private ConfigurableApplicationContext start(boolean refresh) {
		return new SpringApplicationBuilder(BankApplication.class).web(WebApplicationType.NONE)
			.properties(Patience.properties())
			.properties("spring.application.name=bank-" + refresh, "spring.datasource.url=" + this.url,
					"lock.restart-guard=0", "lock.refresh-entities=" + refresh)
			.run();
	}

	private String compare(ApplicationContext with, ApplicationContext without, int entities, int calls) {
		long[] refreshed = new long[calls];
		long[] plain = new long[calls];
		for (int call = 0; call < calls; call++) {
			refreshed[call] = depositNanos(with, entities);
			plain[call] = depositNanos(without, entities);
		}
		Arrays.sort(refreshed);
		Arrays.sort(plain);
		return "%d entities: the median is %.2f ms with the refresh, and %.2f ms without".formatted(entities,
				refreshed[calls / 2] / 1e6, plain[calls / 2] / 1e6);
	}

	private long depositNanos(ApplicationContext bank, int entities) {
		EntityManagerFactory factory = bank.getBean(EntityManagerFactory.class);
		try (EntityManager view = factory.createEntityManager()) {
			TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(view));
			view.createQuery("from Account where id <= ?1", Account.class).setParameter(1, entities).getResultList();
			this.deposits++;
			long start = System.nanoTime();
			bank.getBean(Deposits.class).add(1, bank.getBean("JPA", Access.class));
			return System.nanoTime() - start;
		}
		finally {
			TransactionSynchronizationManager.unbindResource(factory);
		}
	}

}
