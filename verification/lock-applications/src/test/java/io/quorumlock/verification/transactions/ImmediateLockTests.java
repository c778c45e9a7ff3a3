package io.quorumlock.verification.transactions;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.reads.SessionCacheRefresher;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.verification.transactions.CallerApplication.Manager;
import io.quorumlock.verification.transactions.CallerApplication.Way;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.transaction.annotation.Propagation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests {@code lock.locks.<name>.transaction} with "lock, then {@code REQUIRES_NEW}". */
@Tag("gate")
class ImmediateLockTests {

	private static final String IMMEDIATE = "--lock.locks.stock.transaction=immediate";

	private final PostgresDatabase database = PostgresDatabase.create();

	private CallerApplication shop;

	@AfterEach
	void stop() {
		this.shop.close();
		this.database.close();
	}

	@ParameterizedTest
	@CsvSource({ "JDBC, ANNOTATION", "JPA, TEMPLATE" })
	void cartsTakeTheSameItemsInDifferentOrders(Manager manager, Way way) {
		this.shop = new CallerApplication(manager, this.database.url(), IMMEDIATE);
		inTransaction(() -> {
			reserve(way, "7", 1);
			elsewhere(() -> {
				reserve(way, "8", 2);
				reserve(way, "7", 3);
			});
			reserve(way, "8", 4);
		});
		assertThat(this.shop.takeBookings()).containsExactly(1, 2, 3, 4);
		this.shop.jdbc.update("update lock_fence set token = token * 2 where name like '%stock%'");
		assertThatExceptionOfType(LeaseLostException.class).as("the new transaction is still fenced")
			.isThrownBy(() -> inTransaction(() -> reserve(way, "7", 5)));
	}

	@ParameterizedTest
	@CsvSource({ "JPA, ANNOTATION", "JDBC, TEMPLATE" })
	@Installed("mariadbd")
	@Tag("slow")
	void remedyOfTheSnapshotConflictHelps(Manager manager, Way way) {
		String snapshots = "--spring.datasource.hikari.connection-init-sql=set innodb_snapshot_isolation = on";
		this.shop = new CallerApplication(manager, SharedDatabases.mariaDb(), snapshots);
		assertThatExceptionOfType(ConcurrencyFailureException.class).isThrownBy(() -> reserveAfterAnotherHolder(way))
			.withMessageContainingAll("'lock.locks.stock.transaction' to immediate", "every use");
		this.shop.close();
		this.shop = new CallerApplication(manager, SharedDatabases.mariaDb(), snapshots, IMMEDIATE);
		try (Warnings warnings = new Warnings(SessionCacheRefresher.class)) {
			reserveAfterAnotherHolder(way);
			assertThat(warnings.messages()).isEmpty();
		}
		assertThat(this.shop.takeBookings()).containsExactly(1, 2, 3);
	}

	@Test
	void settingOfALockWinsAndLeavesOtherLocksAlone() {
		this.shop = new CallerApplication(Manager.JDBC, "jdbc:h2:mem:immediate", "--lock.transaction=refuse", IMMEDIATE,
				"--lock.locks.giftcards.transaction=DEFER", "--lock.locks.orders.wait-time=1m",
				"--lock.locks[shop.carts].transaction=defer");
		inTransaction(() -> {
			assertThat(isKept("stock")).isFalse();
			assertThat(isKept("gift-cards")).as("spelled as in an environment variable").isTrue();
			assertThat(isKept("shop.carts")).isTrue();
			assertThatExceptionOfType(IllegalStateException.class).isThrownBy(() -> isKept("shop.items"))
				.withMessageContaining("lock.locks[shop.items].transaction");
			for (String name : List.of("orders", "other")) {
				assertThatExceptionOfType(IllegalStateException.class).isThrownBy(() -> isKept(name))
					.withMessageContaining("lock.locks." + name + ".transaction");
			}
		});
	}

	private boolean isKept(String name) {
		return this.shop.locks.execute(LeaseRequest.of(name), (lease) -> lease).isHeld();
	}

	private void reserveAfterAnotherHolder(Way way) {
		reserve(way, "7", 1);
		inTransaction(() -> {
			elsewhere(() -> reserve(way, "7", 2));
			reserve(way, "7", 3);
		});
	}

	private void reserve(Way way, String item, int booking) {
		this.shop.call(way, Propagation.REQUIRES_NEW, item, () -> this.shop.book(booking));
	}

	private void elsewhere(Runnable work) {
		CompletableFuture.runAsync(() -> inTransaction(work), (task) -> new Thread(task).start()).join();
	}

	private void inTransaction(Runnable work) {
		this.shop.transaction(Propagation.REQUIRED).executeWithoutResult((status) -> {
			this.shop.readCustomer();
			work.run();
		});
	}

}
