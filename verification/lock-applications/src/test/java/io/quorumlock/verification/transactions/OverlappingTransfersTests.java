package io.quorumlock.verification.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.Unhurried;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests fenced transactions that make several calls whose keys overlap.
 */
class OverlappingTransfersTests {

	private static ConfigurableApplicationContext application;

	private final Bank bank = application.getBean(Bank.class);

	private final TransactionTemplate transactions = application.getBean(TransactionTemplate.class);

	private final JdbcTemplate jdbc = application.getBean(JdbcTemplate.class);

	@BeforeAll
	static void start() {
		application = new SpringApplicationBuilder(Bank.class).web(WebApplicationType.NONE)
			.initializers(new Unhurried())
			.run("--spring.datasource.url=jdbc:h2:mem:transfers", "--spring.application.name=bank",
					"--lock.nodes=datasource", "--lock.restart-guard=0");
	}

	@AfterAll
	static void stop() {
		application.close();
	}

	@AfterEach
	void allKeysBecomeFree() throws InterruptedException {
		this.jdbc.update("delete from lock_fence");
		application.getBean(LockManager.class)
			.acquire(LeaseRequest.of(LockName.of("accounts", List.of("7", "8", "9"))))
			.close();
	}

	@Test
	void eachKeyIsKeptUntilTheCommitAndFencedWithItsOwnToken() {
		List<Lease> leases = new ArrayList<>();
		this.transactions.executeWithoutResult((status) -> {
			leases.addAll(List.of(this.bank.transfer(7, 8), this.bank.transfer(7, 9), this.bank.transfer(8, 9)));
			assertThat(leases).allMatch(Lease::isHeld);
		});
		assertThat(leases.get(2).fencingToken()).isEqualTo(leases.get(1).fencingToken())
			.isGreaterThan(leases.get(0).fencingToken());
		assertFences(leases.get(0), leases.get(0), leases.get(1));
	}

	@Test
	void transactionThatBeginsUnderTwoLeasesIsFencedWithBoth() {
		this.bank.hold(7, () -> assertFences(Lease.current(), this.bank.transfer(7, 9)));
	}

	@Test
	void newTransactionSharesTheKeysOfASuspendedTransaction() {
		this.transactions.executeWithoutResult((status) -> {
			Lease first = this.bank.transfer(7, 8);
			this.bank.inNewTransaction(() -> this.bank.transfer(7, 9));
			assertThat(first.isHeld()).isTrue();
		});
	}

	@Test
	void newerTokenDoesNotHideALaterHolderOfAJoinedKey() {
		this.bank.hold(7, () -> {
			this.bank.transfer(7, 7);
			this.jdbc.update("update lock_fence set token = token + 1");
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> this.bank.transfer(7, 9));
		});
	}

	private void assertFences(Lease... ofEachKey) {
		assertThat(
				this.jdbc.queryForList("select token from lock_fence where name like '%/%' order by name", Long.class))
			.isEqualTo(Stream.of(ofEachKey).map((lease) -> lease.fencingToken().value()).toList());
	}

	@EnableAutoConfiguration(exclude = DataRedisAutoConfiguration.class)
	static class Bank {

		@Transactional
		@DistributedLock(name = "accounts", key = "{#from, #to}")
		public Lease transfer(int from, int to) {
			return Lease.current();
		}

		@DistributedLock(name = "accounts", key = "#id")
		public void hold(int id, Runnable work) {
			work.run();
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		public void inNewTransaction(Runnable work) {
			work.run();
		}

	}

}
