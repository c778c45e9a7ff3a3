package com.example.shop;

import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.test.TestLocks;
import io.quorumlock.test.autoconfigure.AutoConfigureTestLocks;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests that what the pages show does what they say.
 */
@SpringBootTest
@AutoConfigureTestLocks
class OrderServiceTests {

	@Autowired
	private OrderService orders;

	@Autowired
	private TestLocks locks;

	@Autowired
	private Payments payments;

	@Autowired
	private Imports imports;

	@Autowired
	private Checkout checkout;

	@Autowired
	private Mailbox mailbox;

	@Autowired
	private Relay relay;

	@Autowired
	private JdbcClient jdbc;

	@BeforeEach
	void createOrder() {
		this.jdbc.sql("create table if not exists orders (id varchar primary key, paid bigint, token bigint)").update();
		this.jdbc.sql("merge into orders values ('42', 0, 0)").update();
	}

	@Test
	void laterHolderWinsOverAnEarlierOne() {
		this.orders.pay(new Order("42", 5));
		long token = this.jdbc.sql("select token from orders").query(Long.class).single();
		this.payments.markPaid(new Order("42", 6), token);
		assertThatIllegalStateException().isThrownBy(() -> this.payments.markPaid(new Order("42", 7), token - 1));
		assertThat(this.jdbc.sql("select paid from orders").query(Long.class).single()).isEqualTo(6);
	}

	@Test
	void secondPaymentChangesNothing() {
		this.checkout.payOnce(new Order("42", 5));
		this.checkout.payOnce(new Order("42", 6));
		assertThat(this.jdbc.sql("select paid from orders").query(Long.class).single()).isEqualTo(5);
	}

	@Test
	void importIsSkippedWhileSomebodyElseImports() {
		assertThat(this.imports.importPrices("acme")).hasValue(1);
		this.locks.holdElsewhere("imports/acme");
		assertThat(this.imports.importPrices("acme")).isEmpty();
	}

	@Test
	void importsAreLockedWithoutTheAnnotation(@Autowired Suppliers suppliers) throws InterruptedException {
		assertThat(suppliers.importNow("acme")).isOne();
		this.imports.startImport("acme").toCompletableFuture().join();
		assertThat(this.imports.importLater("acme").toCompletableFuture().join()).isOne();
		this.locks.holdElsewhere("imports/acme");
		assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> suppliers.importNow("acme"));
		assertThat(suppliers.importUnlessRunning("acme")).isFalse();
	}

	@Test
	void transferIsRefusedWhileOneOfTheAccountsIsBusy() {
		this.imports.transfer("a", "b", 5);
		this.locks.holdElsewhere("accounts/b");
		assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> this.imports.transfer("a", "b", 5));
	}

	@Test
	void leaderIsToldOfItsTerm() {
		this.locks.lead("default");
		assertThat(this.relay.term()).isPositive();
		this.orders.nightlyReport();
		this.locks.follow("default");
		assertThat(this.relay.term()).isZero();
	}

	@Test
	void mailsAreSentByTheNextLeader() throws InterruptedException {
		this.locks.follow("outbox");
		this.locks.lead("outbox");
		this.mailbox.send("hello");
		assertThat(this.mailbox.sent().take()).isEqualTo("hello");
	}

	@Test
	void longImportRunsOnlyUnderItsLock() {
		assertThatNoException().isThrownBy(() -> this.imports.importAll("acme"));
		this.locks.holdElsewhere("imports/acme");
		assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> this.imports.importAll("acme"));
	}

}
