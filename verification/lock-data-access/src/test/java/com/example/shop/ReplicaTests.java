package com.example.shop;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import javax.sql.DataSource;

import com.example.shop.model.Stock;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * A replica can be older than the persistence context, so a lock never refreshes from
 * one. The replicas of these tests never receive a change.
 */
@Tag("slow")
class ReplicaTests {

	private static final List<Long> KEY = List.of(1L);

	private static final String[] REPLICA_ROWS = { "create table stock (id bigint, sold int, name varchar(255))",
			"insert into stock (id, sold) values (1, 0)" };

	private final DataSource primary = new DriverManagerDataSource(Shop.createDatabase());

	private final DataSource replica = new DriverManagerDataSource(Shop.createDatabase());

	@Test
	void routedReadOnlyTransactionDoesNotUndoACommittedWrite() {
		assertOnlyThePrimaryRefreshes(new LazyConnectionDataSourceProxy(router(this.primary, this.replica)));
	}

	/** Spring does not know of such routing, which a driver or a proxy does. */
	@Test
	void standbyServerIsRecognizedByItself() {
		withStandby(TransactionSynchronizationManager::isCurrentTransactionReadOnly, UnaryOperator.identity(),
				(shop, server) -> assertSaleSurvives(shop,
						() -> shop.callLocked(Call.READ_ONLY_TRANSACTION, KEY, () -> shop.see(stock(shop).sold))));
	}

	@Test
	void routerThatReservesThePrimaryForTransactionsRefreshesAMethodWithoutOne() {
		withStandby(() -> !TransactionSynchronizationManager.isActualTransactionActive(),
				(routed) -> router(routed, routed), (shop, server) -> {
					Outcome outcome = sellAfterAnotherHolder(shop, server, 5, Call.NO_TRANSACTION, (stock) -> {
						shop.see(TransactionSynchronizationManager.isActualTransactionActive());
						shop.see(shop.jdbc().queryForObject("select pg_is_in_recovery()", Boolean.class));
						readAndThenSell(shop, stock);
					});
					assertThat(outcome.failure()).isNull();
					assertThat(outcome.seen()).as("how the method is routed").containsExactly("false", "true");
					assertThat(sold(server)).isEqualTo(6);
				});
	}

	@Test
	void routerThatNeedsARealTransactionDoesNotFailTheCall() {
		BooleanSupplier usesStandby = () -> {
			boolean active = TransactionSynchronizationManager.isActualTransactionActive();
			if (active) {
				TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
				});
			}
			return !active;
		};
		withStandby(usesStandby, (routed) -> router(routed, routed), (shop, server) -> {
			Consumer<Stock> sale = (stock) -> readAndThenSell(shop, stock);
			assertThat(sellAfterAnotherHolder(shop, server, 0, Call.NO_TRANSACTION, sale).failure()).isNull();
			assertThat(sellAfterAnotherHolder(shop, server, 5, Call.NO_TRANSACTION, sale).isRefused()).isTrue();
		});
	}

	/** The router decides by something that the library does not know. */
	@Test
	void methodThatCouldNotBeRefreshedBeforeItsTransactionLosesNoUpdate() {
		withStandby(() -> TransactionSynchronizationManager.getCurrentTransactionName() == null,
				(routed) -> router(routed, routed), (shop, server) -> {
					Consumer<Stock> readFirst = (stock) -> readAndThenSell(shop, stock);
					Consumer<Stock> sellFirst = (stock) -> {
						stock.sell();
						shop.call(Call.TRANSACTION, shop.entities()::flush);
					};
					Consumer<Stock> afterIgnoredFailure = (stock) -> {
						int sold = stock.sold;
						shop.see(catchThrowable(() -> shop.call(Call.TRANSACTION, shop.entities()::flush)));
						shop.call(Call.TRANSACTION, () -> stock(shop).sold = sold + 1);
					};
					Consumer<Stock> underAnotherLock = (stock) -> {
						int sold = stock.sold;
						shop.callLocked(Call.TRANSACTION, List.of(2L), () -> stock.sold = sold + 1);
					};
					for (Consumer<Stock> sale : List.of(readFirst, sellFirst, afterIgnoredFailure, underAnotherLock)) {
						Outcome outcome = sellAfterAnotherHolder(shop, server, 5, Call.NO_TRANSACTION, sale);
						assertThat(outcome.isRefused()).as("%s", outcome).isTrue();
						assertThat(outcome.failure()).hasMessageContaining("make the method @Transactional");
						assertThat(sold(server)).isEqualTo(5);
						// Without another holder, and with the remedy
						assertThat(sellAfterAnotherHolder(shop, server, 0, Call.NO_TRANSACTION, sale).failure())
							.isNull();
						assertThat(sold(server)).isOne();
						assertThat(sellAfterAnotherHolder(shop, server, 5, Call.TRANSACTION, sale).failure()).isNull();
						assertThat(sold(server)).isEqualTo(6);
					}
				});
	}

	@Test
	@Installed("mariadbd")
	void replicationUrlOfMariaDbIsEnough() {
		try (InstalledServer second = InstalledServer.mariaDb()) {
			assertReplicationUrlIsEnough(SharedDatabases.mariaDb(), second);
		}
	}

	@Test
	@Installed("mysqld")
	void replicationUrlOfMySqlIsEnough() {
		try (InstalledServer second = InstalledServer.mySql()) {
			assertReplicationUrlIsEnough(SharedDatabases.mySql(), second);
		}
	}

	/** The second server does not have {@code read_only} set. */
	private void assertReplicationUrlIsEnough(String primaryUrl, InstalledServer second) {
		URI first = URI.create(primaryUrl.substring("jdbc:".length()));
		String replicaUrl = second.url(first.getPath().substring(1));
		new JdbcTemplate(new DriverManagerDataSource(replicaUrl)).batchUpdate(REPLICA_ROWS);
		new JdbcTemplate(new DriverManagerDataSource(primaryUrl)).batchUpdate(REPLICA_ROWS);
		String url = primaryUrl.replace("://" + first.getAuthority(), ":replication://" + first.getAuthority() + ","
				+ URI.create(replicaUrl.substring("jdbc:".length())).getAuthority());
		try (Shop shop = Shop.of(List.of(Stock.class), url, "spring.jpa.hibernate.ddl-auto=none",
				"lock.jdbc.url=" + primaryUrl, "lock.fence-transactions=false")) {
			assertSaleSurvives(shop, () -> shop.callLocked(Call.READ_ONLY_TRANSACTION, KEY, () -> {
				assertThat(shop.jdbc().queryForObject("select sold from stock", Integer.class)).isZero();
				shop.see(stock(shop).sold);
			}));
		}
		// Each transaction now gets a new connection, and all of them reach one database
		try (Shop shop = Shop.ofStocks(new DriverManagerDataSource(url), "spring.jpa.hibernate.ddl-auto=none",
				"lock.jdbc.url=" + primaryUrl, "lock.fence-transactions=false")) {
			Outcome outcome = run(shop, () -> {
				shop.call(Call.TRANSACTION, () -> stock(shop).sell());
				shop.jdbc().update("update stock set sold = 5");
				shop.callLocked(Call.TRANSACTION, KEY, () -> shop.see(stock(shop).sold));
			});
			assertThat(outcome.seen()).containsExactly("5");
		}
	}

	@Test
	void lazyProxyThatCannotReachAReplicaIsAlwaysRefreshed() {
		try (Shop shop = Shop.ofStocks(new LazyConnectionDataSourceProxy(this.primary))) {
			for (Call call : Call.values()) {
				assertChangeIsSeen(shop, call);
			}
		}
	}

	/** Reads the stock from the standby, and sells one under the lock. */
	private static Outcome sellAfterAnotherHolder(Shop shop, JdbcTemplate server, int sold, Call call,
			Consumer<Stock> sale) {
		Outcome outcome = shop.run(List.of(), true, () -> shop.inRequest(() -> {
			Stock stock = stock(shop);
			server.update("update stock set sold = ?", sold);
			shop.callLocked(call, KEY, () -> sale.accept(stock));
		}));
		assertThat(outcome.warnings()).isEmpty();
		return outcome;
	}

	private static void readAndThenSell(Shop shop, Stock stock) {
		int sold = stock.sold;
		shop.call(Call.TRANSACTION, () -> stock.sold = sold + 1);
	}

	private static int sold(JdbcTemplate server) {
		return server.queryForObject("select sold from stock", Integer.class);
	}

	private static DataSource router(DataSource writing, DataSource reading) {
		AbstractRoutingDataSource router = new AbstractRoutingDataSource() {

			@Override
			protected Object determineCurrentLookupKey() {
				return TransactionSynchronizationManager.isCurrentTransactionReadOnly();
			}

		};
		router.setTargetDataSources(Map.of(false, writing, true, reading));
		router.afterPropertiesSet();
		return router;
	}

	/**
	 * Runs a test with one stock, on PostgreSQL with a standby that has stopped
	 * replaying.
	 */
	private static void withStandby(BooleanSupplier usesStandby, UnaryOperator<DataSource> wrapper,
			BiConsumer<Shop, JdbcTemplate> test) {
		try (PostgresServer server = PostgresServer.start()) {
			AtomicReference<String> reader = new AtomicReference<>(server.url());
			DataSource routed = new DriverManagerDataSource() {

				@Override
				public String getUrl() {
					return usesStandby.getAsBoolean() ? reader.get() : server.url();
				}

			};
			try (Shop shop = Shop.ofStocks(new LazyConnectionDataSourceProxy(wrapper.apply(routed)))) {
				shop.jdbc().update("insert into stock (id, sold) values (1, 0)");
				try (PostgresServer standby = server.standby()) {
					new JdbcTemplate(new DriverManagerDataSource(standby.url()))
						.execute("select pg_wal_replay_pause()");
					reader.set(standby.url());
					test.accept(shop, new JdbcTemplate(new DriverManagerDataSource(server.url())));
				}
			}
		}
	}

	private void assertOnlyThePrimaryRefreshes(DataSource dataSource) {
		new JdbcTemplate(this.replica).batchUpdate(REPLICA_ROWS);
		try (Shop shop = Shop.ofStocks(dataSource)) {
			Runnable read = () -> shop.see(stock(shop).sold);
			assertSaleSurvives(shop, () -> shop.callLocked(Call.READ_ONLY_TRANSACTION, KEY, read));
			assertSaleSurvives(shop,
					() -> shop.call(Call.READ_ONLY_TRANSACTION, () -> shop.callLocked(Call.TRANSACTION, KEY, read)));
			assertSaleSurvives(shop,
					() -> shop.callLocked(Call.NO_TRANSACTION, KEY, () -> shop.call(Call.READ_ONLY_TRANSACTION, read)));
			assertChangeIsSeen(shop, Call.TRANSACTION);
		}
	}

	/**
	 * Commits a sale, reads under the lock, and then writes another column of the same
	 * row.
	 */
	private void assertSaleSurvives(Shop shop, Runnable lockedRead) {
		Outcome outcome = run(shop, () -> {
			shop.call(Call.TRANSACTION, () -> stock(shop).sell());
			lockedRead.run();
			shop.call(Call.TRANSACTION, () -> stock(shop).name = "exported");
		});
		assertThat(shop.jdbc().queryForObject("select sold from stock", Integer.class)).isOne();
		assertThat(outcome.seen()).containsExactly("1");
	}

	private void assertChangeIsSeen(Shop shop, Call call) {
		Outcome outcome = run(shop, () -> {
			Stock stock = stock(shop);
			new JdbcTemplate(this.primary).update("update stock set sold = 5");
			shop.callLocked(call, KEY, () -> shop.see(stock.sold));
		});
		assertThat(outcome.seen()).as("%s", call).containsExactly("5");
	}

	private Outcome run(Shop shop, Runnable program) {
		shop.jdbc().batchUpdate("delete from stock", "insert into stock (id, sold) values (1, 0)");
		Outcome outcome = shop.run(List.of(), true, () -> shop.inRequest(program));
		assertThat(outcome.failure()).isNull();
		assertThat(outcome.warnings()).isEmpty();
		return outcome;
	}

	private static Stock stock(Shop shop) {
		return shop.entities().find(Stock.class, 1L);
	}

}
