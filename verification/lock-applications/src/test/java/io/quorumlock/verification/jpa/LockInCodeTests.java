package io.quorumlock.verification.jpa;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.TransactionFenceAutoConfiguration;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.transaction.TransactionalActionContext;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.verification.jpa.Shop.Database;
import io.quorumlock.verification.jpa.Shop.Product;
import io.quorumlock.verification.jpa.Shop.Service;
import io.quorumlock.verification.jpa.Shop.Supplier;
import jakarta.persistence.EntityManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** Code that takes a lock itself has read entities, or has a transaction. */
@Tag("gate")
class LockInCodeTests {

	private final AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext();

	private final Warnings warnings = new Warnings(TransactionalActionContext.class);

	private TransactionTemplate transactions;

	@BeforeEach
	void start() {
		new Unhurried().initialize(this.application);
		TestPropertyValues.of("lock.restart-guard=0").applyTo(this.application);
		this.application.registerBean(DataSource.class, () -> Database.SOURCE);
		this.application.register(Shop.class, InDatabase.class);
		this.application.refresh();
		this.transactions = new TransactionTemplate(this.application.getBean(JpaTransactionManager.class));
	}

	@AfterEach
	void stop() {
		this.warnings.close();
		this.application.close();
	}

	@Test
	void actionSeesTheCurrentState() {
		JdbcTemplate database = new JdbcTemplate(Database.SOURCE);
		inView((entities) -> {
			Product product = entities.find(Product.class, 10);
			database.update("update product set sold = 5");
			execute(() -> this.transactions.executeWithoutResult((status) -> execute(() -> product.sold++)));
		});
		assertThat(database.queryForObject("select sold from product where id = 10", Integer.class)).isEqualTo(6);
		assertThat(this.warnings.messages()).isEmpty();
	}

	@Test
	void releaseBeforeTheCommitIsReportedOnce() {
		this.transactions.setReadOnly(true);
		this.transactions.executeWithoutResult((status) -> execute(Lease::current));
		assertThat(this.warnings.messages()).isEmpty();
		this.transactions.setReadOnly(false);
		this.transactions.executeWithoutResult((status) -> execute(Lease::current));
		this.transactions.executeWithoutResult((status) -> execute(Lease::current));
		assertThat(this.warnings.messages()).singleElement()
			.asString()
			.contains("LockInCodeTests.execute takes a lock in code");
	}

	@Test
	void actionSharesALockThatTheTransactionKeeps() {
		List<Lease> leases = new ArrayList<>();
		this.transactions.executeWithoutResult((status) -> {
			this.application.getBean(Service.class).locked(() -> leases.add(Lease.current()));
			execute(() -> leases.add(Lease.current()));
			assertThat(leases.get(1)).isSameAs(leases.get(0)).matches(Lease::isHeld);
		});
		assertThat(leases).noneMatch(Lease::isHeld);
		assertThat(this.warnings.messages()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void blockOfTheTemplateSeesTheCurrentState(boolean underLease) {
		LockTemplate locks = this.application.getBean(LockTemplate.class);
		inView((entities) -> {
			Product product = entities.find(Product.class, 10);
			CompletableFuture.runAsync(() -> new JdbcTemplate(Database.SOURCE).update("update product set sold = 5"))
				.join();
			Runnable sell = () -> this.transactions.executeWithoutResult((status) -> product.sold++);
			if (underLease) {
				underLease((lease) -> locks.runUnder(lease, sell));
			}
			else {
				locks.run(LeaseRequest.of("product"), sell);
			}
			assertThat(product.sold).isEqualTo(6);
		});
	}

	@ParameterizedTest
	@CsvSource({ "loaded, 1", "nothing, 0", "versioned, 0", "cleared, 0", "refreshed, 0" })
	void codeThatFencesItselfIsStillWarnedOfOutdatedEntities(String earlier, int expected) {
		try (Warnings unprotected = new Warnings("io.quorumlock.unprotected")) {
			inView((entities) -> {
				Object loaded = switch (earlier) {
					case "nothing" -> null;
					case "versioned" -> entities.find(Supplier.class, 10);
					default -> entities.find(Product.class, 10);
				};
				underLease((lease) -> this.transactions.executeWithoutResult((status) -> {
					if (earlier.equals("cleared")) {
						entities.clear();
					}
					if (earlier.equals("refreshed")) {
						entities.refresh(loaded);
					}
					entities.find(Product.class, 10).sold += (int) (lease.fencingToken().value() % 2);
				}));
			});
			assertThat(unprotected.messages()).hasSize(expected)
				.allMatch((line) -> line.contains("Entities that were loaded") && !line.contains("fencing"));
		}
	}

	private void inView(Consumer<EntityManager> request) {
		JdbcTemplate database = new JdbcTemplate(Database.SOURCE);
		database.batchUpdate("merge into product (id, sold, width) key (id) values (10, 0, 0)",
				"merge into supplier (id, version, debt) key (id) values (10, 0, 0)");
		try (EntityManager entities = Database.FACTORY.createEntityManager()) {
			TransactionSynchronizationManager.bindResource(Database.FACTORY, new EntityManagerHolder(entities));
			request.accept(entities);
		}
		finally {
			TransactionSynchronizationManager.unbindResource(Database.FACTORY);
		}
	}

	private void underLease(Consumer<Lease> work) {
		try (Lease lease = this.application.getBean(LockManager.class).acquire(LeaseRequest.of("product"))) {
			work.accept(lease);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void execute(Runnable action) {
		try {
			this.application.getBean(LockManager.class).execute(LeaseRequest.of("product"), (lease) -> {
				action.run();
				return lease;
			});
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@ImportAutoConfiguration({ JdbcLockAutoConfiguration.class, TransactionFenceAutoConfiguration.class })
	static class InDatabase {

	}

}
