package com.example.shop;

import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

import com.example.shop.model.Stock;
import org.hibernate.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/** One request works with two databases, whose rows have the same IDs. */
@Tag("gate")
class TenantRouterTests {

	private static final List<Long> KEY = List.of(1L);

	private final DataSource home = new DriverManagerDataSource(Shop.createDatabase());

	private final DataSource away = new DriverManagerDataSource(Shop.createDatabase());

	private final ThreadLocal<Boolean> isAway = ThreadLocal.withInitial(() -> false);

	private Shop shop;

	@BeforeEach
	void start() {
		AbstractRoutingDataSource router = new AbstractRoutingDataSource() {

			@Override
			protected Object determineCurrentLookupKey() {
				return TenantRouterTests.this.isAway.get();
			}

		};
		router.setTargetDataSources(Map.of(false, this.home, true, this.away));
		router.afterPropertiesSet();
		new JdbcTemplate(this.away).batchUpdate("create table stock (id bigint, sold int, name varchar(255))",
				"insert into stock (id, sold) values (1, 500)");
		this.shop = Shop.ofStocks(new LazyConnectionDataSourceProxy(router), "lock.fence-transactions=false");
		this.shop.jdbc().update("insert into stock (id, sold) values (1, 0)");
		this.shop.call(Call.TRANSACTION, () -> stock().sold = 10);
	}

	@AfterEach
	void stop() {
		this.shop.close();
	}

	@Test
	void entityIsNotComparedWithTheRowOfAnotherTenant() {
		assertSold(List.of(1, 11), () -> {
			Stock loaded = stock();
			Stock saved = new Stock();
			saved.id = 0;
			this.shop.call(Call.TRANSACTION, () -> this.shop.entities().persist(saved));
			runAs(true, () -> this.shop.callLocked(Call.TRANSACTION, KEY, () -> this.shop.see("away")));
			this.shop.call(Call.TRANSACTION, () -> List.of(loaded, saved).forEach(Stock::sell));
		});
	}

	@Test
	void entityOfAnotherTenantCausesNoWarningOfTheMethodsOwnWork() {
		assertSold(List.of(10), () -> {
			stock();
			runAs(true, () -> this.shop.callLocked(Call.NO_TRANSACTION, KEY, () -> {
				Stock created = new Stock();
				created.id = 2;
				this.shop.call(Call.TRANSACTION, () -> this.shop.entities().persist(created));
				this.shop.entities().unwrap(Session.class).setReadOnly(created, true);
				created.sell();
				this.shop.call(Call.TRANSACTION, () -> this.shop.see("away"));
			}));
		});
	}

	@Test
	void methodThatReturnsToTheTenantOfItsEntityLosesNoUpdate() {
		Runnable sale = () -> {
			Stock stock = stock();
			this.shop.jdbc().update("update stock set sold = 20");
			runAs(true, () -> this.shop.callLocked(Call.NO_TRANSACTION, KEY, () -> runAs(false, () -> {
				int sold = stock.sold;
				this.shop.call(Call.TRANSACTION, () -> stock.sold = sold + 1);
			})));
		};
		assertThat(this.shop.run(List.of(), true, () -> this.shop.inRequest(sale)).isRefused()).isTrue();
		// This time, the row does not change
		assertSold(List.of(21), sale);
	}

	@Test
	void callThatHasCommittedIsWarnedInsteadOfLeftHalfDone() {
		Outcome outcome = this.shop.run(List.of(), true, () -> this.shop.inRequest(() -> {
			Stock stock = stock();
			this.shop.jdbc().update("update stock set sold = 20");
			runAs(true, () -> this.shop.callLocked(Call.NO_TRANSACTION, KEY, () -> {
				this.shop.call(Call.TRANSACTION, () -> this.shop.jdbc().update("update stock set sold = sold - 1"));
				runAs(false, () -> this.shop.call(Call.TRANSACTION, stock::sell));
			}));
		}));
		assertThat(outcome.failure()).isNull();
		assertThat(outcome.warnings()).singleElement().asString().contains("make the method @Transactional");
		assertThat(this.shop.jdbc().queryForObject("select sold from stock", Integer.class)).isEqualTo(21);
	}

	@Test
	void tenantThatCouldBeAReplicaIsNotOverwritten() {
		Outcome outcome = this.shop.run(List.of(), true, () -> this.shop.inRequest(() -> {
			runAs(true, this::stock);
			this.shop.callLocked(Call.TRANSACTION, KEY, () -> this.shop.see("home"));
			runAs(true, () -> this.shop.call(Call.TRANSACTION, () -> {
				stock().sell();
				// The query would write the evidence away before the commit
				this.shop.entities().createQuery("from Stock").getResultList();
			}));
		}));
		assertThat(outcome.isRefused()).as("%s", outcome).isTrue();
		assertThat(outcome.failure()).hasMessageContaining("clear the EntityManager");
		assertThat(new JdbcTemplate(this.away).queryForObject("select sold from stock", Integer.class)).isEqualTo(500);
	}

	@Test
	void rightRefreshDoesNotHinderTheWorkOfAnotherTenant() {
		assertSold(List.of(20), () -> {
			Stock stock = stock();
			this.shop.jdbc().update("update stock set sold = 20");
			this.shop.callLocked(Call.TRANSACTION, KEY, () -> assertThat(stock.sold).isEqualTo(20));
			runAs(true,
					() -> this.shop.call(Call.TRANSACTION, () -> this.shop.jdbc().update("update stock set sold = 1")));
		});
	}

	@Test
	void databaseThatIsOnlyReadMayBeAReplicaWithAnotherName() {
		assertSold(List.of(11), () -> {
			runAs(true, this::stock);
			this.shop.callLocked(Call.TRANSACTION, KEY, () -> stock().sell());
		});
	}

	private void assertSold(List<Integer> expected, Runnable program) {
		Outcome outcome = this.shop.run(List.of(), true, () -> this.shop.inRequest(program));
		assertThat(outcome.failure()).isNull();
		assertThat(outcome.warnings()).isEmpty();
		assertThat(this.shop.jdbc().queryForList("select sold from stock order by id", Integer.class))
			.isEqualTo(expected);
	}

	private void runAs(boolean away, Runnable work) {
		this.isAway.set(away);
		try {
			work.run();
		}
		finally {
			this.isAway.set(!away);
		}
	}

	private Stock stock() {
		return this.shop.entities().find(Stock.class, 1L);
	}

}
