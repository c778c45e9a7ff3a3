package io.quorumlock.benchmark.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

import io.quorumlock.benchmark.operation.Figures;
import io.quorumlock.benchmark.operation.Scale;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.TestTimeouts;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

/**
 * Measures what the refresh of JPA entities adds to a deposit on PostgreSQL. Calls with
 * and without the refresh take turns.
 */
public final class EntityRefresh {

	private static final int WARM_UP = Scale.of(3000);

	private static final int CALLS = Scale.of(500);

	private final Figures table = new Figures("Call", "Time without the refresh [ms]", "Time added [ms]");

	private final PostgresServer server;

	private int deposits;

	private EntityRefresh(PostgresServer server) {
		this.server = server;
	}

	/** Measures calls with and without a lock, on a server of their own. */
	public static Figures measure() {
		try (PostgresServer server = PostgresServer.start()) {
			server.execute("create table account (id bigint primary key, balance bigint)");
			server.execute("insert into account select generate_series(1, 1000), 0");
			return new EntityRefresh(server).fillTable();
		}
	}

	private Figures fillTable() {
		try (var with = start(true); var without = start(false)) {
			compare(with, without, (bank) -> depositNanos(bank, 10, false), WARM_UP);
			for (int entities : List.of(1, 10, 100, 1000)) {
				addRow(String.format(Locale.ROOT, "Locked, %,d loaded", entities),
						compare(with, without, (bank) -> depositNanos(bank, entities, false), CALLS));
			}
			compare(with, without, (bank) -> depositNanos(bank, 2, true), WARM_UP);
			addRow("Locked, 2 loaded, of which another holder has changed one",
					compare(with, without, (bank) -> depositNanos(bank, 2, true), CALLS));
			addRow("Without a lock", compareUnlocked(with, without));
		}
		this.server.execute("create schema tenant; create table tenant.account (like account)");
		try (var with = start(true); var without = start(false)) {
			addRow("Without a lock, and the table exists in several schemas", compareUnlocked(with, without));
		}
		Assert.state(Integer.parseInt(this.server.query("select sum(balance) from account").get(0)) == this.deposits,
				"A deposit was lost");
		return this.table;
	}

	private void addRow(String call, Medians medians) {
		this.table.add("%s | %.2f | %.2f", call, medians.without(), medians.with() - medians.without());
	}

	private ConfigurableApplicationContext start(boolean refresh) {
		return new SpringApplicationBuilder(BankInstance.Application.class).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.logStartupInfo(false)
			.properties(TestTimeouts.properties())
			.properties("spring.application.name=bank-" + refresh, "spring.datasource.url=" + this.server.url(),
					"lock.nodes=datasource", "lock.restart-guard=0", "lock.refresh-entities=" + refresh)
			.run();
	}

	private Medians compareUnlocked(ApplicationContext with, ApplicationContext without) {
		compare(with, without, this::unlockedDepositNanos, WARM_UP);
		return compare(with, without, this::unlockedDepositNanos, WARM_UP);
	}

	private static Medians compare(ApplicationContext with, ApplicationContext without,
			ToLongFunction<ApplicationContext> nanos, int calls) {
		List<Long> refreshed = new ArrayList<>();
		List<Long> plain = new ArrayList<>();
		for (int call = 0; call < calls; call++) {
			refreshed.add(nanos.applyAsLong(with));
			plain.add(nanos.applyAsLong(without));
		}
		return new Medians(Figures.millisAt(50, refreshed), Figures.millisAt(50, plain));
	}

	private long unlockedDepositNanos(ApplicationContext bank) {
		this.deposits++;
		long start = System.nanoTime();
		try (EntityManager session = bank.getBean(EntityManagerFactory.class).createEntityManager()) {
			session.getTransaction().begin();
			session.find(Account.class, 1L).deposit();
			session.getTransaction().commit();
		}
		return System.nanoTime() - start;
	}

	private long depositNanos(ApplicationContext bank, int entities, boolean otherHolder) {
		EntityManagerFactory factory = bank.getBean(EntityManagerFactory.class);
		try (EntityManager view = factory.createEntityManager()) {
			TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(view));
			view.createQuery("from Account where id <= ?1", Account.class)
				.setParameter(1, (long) entities)
				.getResultList();
			if (otherHolder) {
				this.deposits++;
				bank.getBean(JdbcTemplate.class).update("update account set balance = balance + 1 where id = 2");
			}
			this.deposits++;
			long start = System.nanoTime();
			bank.getBean(Accounts.class).depositUnderQuorumLock(1, 1);
			return System.nanoTime() - start;
		}
		finally {
			TransactionSynchronizationManager.unbindResource(factory);
		}
	}

	/** The milliseconds of a call with and without the refresh. */
	private record Medians(double with, double without) {
	}

}
