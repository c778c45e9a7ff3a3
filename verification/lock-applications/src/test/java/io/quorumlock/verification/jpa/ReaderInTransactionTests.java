package io.quorumlock.verification.jpa;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LockAccess;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.verification.jpa.Shop.Database;
import io.quorumlock.verification.jpa.Shop.Product;
import jakarta.persistence.EntityManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Annotated readers and writers meet the transactions of JPA. */
@Tag("slow")
class ReaderInTransactionTests {

	private final AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext();

	private final EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(Database.FACTORY);

	private final JdbcTemplate database = new JdbcTemplate(Database.SOURCE);

	private TransactionTemplate transactions;

	private Catalog catalog;

	@BeforeEach
	void start() {
		new Unhurried().initialize(this.application);
		TestPropertyValues.of("lock.restart-guard=0").applyTo(this.application);
		this.application.registerBean(DataSource.class, () -> Database.SOURCE);
		this.application.register(Shop.class, LockInCodeTests.InDatabase.class, Catalog.class);
		this.application.refresh();
		this.transactions = new TransactionTemplate(this.application.getBean(JpaTransactionManager.class));
		this.catalog = this.application.getBean(Catalog.class);
		this.database.update("insert into product (id, sold, width) values (8, 0, 0)");
	}

	@AfterEach
	void stop() {
		this.database.update("delete from product where id = 8");
		this.application.close();
	}

	@Test
	void readerSeesWhatWasWrittenAfterItsCallerHadLoadedTheEntity() {
		this.transactions.executeWithoutResult((status) -> {
			Product product = product();
			CompletableFuture
				.runAsync(() -> this.catalog.write(() -> product().sold = 5), (task) -> new Thread(task).start())
				.join();
			this.catalog.read(() -> assertThat(product.sold).isEqualTo(5));
		});
	}

	@Test
	void transactionKeepsASharedLockAndRefusesAnUpgrade() {
		List<Lease> leases = new ArrayList<>();
		this.transactions.executeWithoutResult((status) -> {
			this.catalog.read(() -> leases.add(Lease.current()));
			assertThat(leases.get(0).isHeld()).isTrue();
			assertThatIllegalStateException().isThrownBy(() -> this.catalog.write(() -> product().sold++))
				.withMessageContainingAll("catalog", "SHARED", "EXCLUSIVE");
		});
		assertThat(leases).noneMatch(Lease::isHeld);
		assertThat(sold()).isZero();
	}

	@Test
	void readerWithinATransactionThatKeepsTheExclusiveLockJoinsIt() {
		this.transactions.executeWithoutResult((status) -> {
			this.catalog.write(() -> product().sold++);
			this.catalog.read(() -> assertThat(Lease.current().access()).isEqualTo(LockAccess.EXCLUSIVE));
		});
		assertThat(sold()).isOne();
	}

	@Test
	void ownTransactionsOfBothSidesAreFenced() {
		this.catalog.write(() -> product().sold++);
		List<Long> tokens = new ArrayList<>();
		this.catalog.read(() -> {
			product().sold++;
			tokens.add(Lease.current().fencingToken().value());
		});
		assertThat(sold()).isEqualTo(2);
		assertThat(this.database.queryForList("select token from lock_fence where name like '%/catalog%'", Long.class))
			.hasSize(33)
			.containsAll(tokens);
	}

	private Product product() {
		return this.entities.find(Product.class, 8);
	}

	private int sold() {
		return this.database.queryForObject("select sold from product where id = 8", Integer.class);
	}

	static class Catalog {

		@Transactional
		@DistributedLock(name = "catalog", access = LockAccess.SHARED)
		public void read(Runnable work) {
			work.run();
		}

		@Transactional
		@DistributedLock(name = "catalog", access = LockAccess.EXCLUSIVE)
		public void write(Runnable work) {
			work.run();
		}

	}

}
