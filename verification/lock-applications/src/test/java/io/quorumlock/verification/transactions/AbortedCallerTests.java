package io.quorumlock.verification.transactions;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.LeaseLostException;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.reads.SessionCacheRefresher;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.verification.transactions.CallerApplication.Manager;
import io.quorumlock.verification.transactions.CallerApplication.Way;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.dao.DuplicateKeyException;
import org.springframework.transaction.annotation.Propagation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A caller catches a duplicate key, for which PostgreSQL has aborted its transaction, and
 * notes the failure under a lock in a new transaction.
 */
@Tag("gate")
class AbortedCallerTests {

	private final PostgresDatabase database = PostgresDatabase.create();

	private CallerApplication shop;

	@AfterEach
	void stop() {
		this.shop.close();
		this.database.close();
	}

	@ParameterizedTest
	@EnumSource
	void newTransactionEntersTheFenceItself(Manager manager) {
		this.shop = new CallerApplication(manager, this.database.url());
		for (Way way : Way.values()) {
			try (Warnings warnings = new Warnings(SessionCacheRefresher.class)) {
				inTransaction(() -> failAndNote(way));
				assertThat(warnings.messages()).as("%s", way).isEmpty();
			}
			assertThat(this.shop.takeBookings()).as("%s", way).containsExactly(3);
		}
		letLaterHolderEnter();
		for (Way way : List.of(Way.ANNOTATION, Way.TEMPLATE)) {
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> inTransaction(() -> failAndNote(way)));
			assertThat(this.shop.takeBookings()).isEmpty();
		}
	}

	@ParameterizedTest
	@EnumSource
	void revivedTransactionEntersTheFenceBeforeItsCommit(Manager manager) {
		this.shop = new CallerApplication(manager, this.database.url());
		for (Way way : Way.values()) {
			inTransaction(() -> failAndRevive(way));
			assertThat(this.shop.takeBookings()).as("%s", way).containsExactly(1, 3, 4);
		}
		for (Way way : List.of(Way.ANNOTATION, Way.TEMPLATE)) {
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> inTransaction(() -> {
				failAndRevive(way);
				CompletableFuture.runAsync(this::letLaterHolderEnter).join();
			})).withMessageContaining("later holder");
			assertThat(this.shop.takeBookings()).as("%s", way).containsExactly(3);
			this.shop.jdbc.update("delete from lock_fence");
		}
	}

	@Test
	void savepointOfAnEarlierFenceCheckDoesNotReviveTheTransaction() {
		this.shop = new CallerApplication(Manager.JDBC, this.database.url());
		this.shop.call(Way.TEMPLATE, Propagation.REQUIRED, "8", this.shop::readCustomer);
		letLaterHolderEnter();
		inTransaction(() -> {
			assertThatExceptionOfType(LeaseLostException.class)
				.isThrownBy(() -> this.shop.call(Way.TEMPLATE, Propagation.REQUIRED, "8", this.shop::readCustomer));
			failAndNote(Way.TEMPLATE);
		});
		assertThat(this.shop.takeBookings()).containsExactly(3);
	}

	private void inTransaction(Runnable work) {
		this.shop.transaction(Propagation.REQUIRED).executeWithoutResult((status) -> {
			this.shop.readCustomer();
			this.shop.book(1);
			work.run();
		});
	}

	private void failAndRevive(Way way) {
		this.shop.jdbc.execute("savepoint own");
		failAndNote(way);
		this.shop.jdbc.execute("rollback to own");
		this.shop.book(4);
	}

	private void failAndNote(Way way) {
		this.shop.book(2);
		assertThatExceptionOfType(DuplicateKeyException.class).isThrownBy(() -> this.shop.book(2));
		this.shop.call(way, Propagation.REQUIRES_NEW, "7", () -> this.shop.book(3));
	}

	private void letLaterHolderEnter() {
		assertThat(this.shop.jdbc.update("update lock_fence set token = token * 2 where name like '%stock%'")).isOne();
	}

}
