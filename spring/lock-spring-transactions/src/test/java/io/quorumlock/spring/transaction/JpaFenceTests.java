package io.quorumlock.spring.transaction;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.time.Ticker;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Transactions of JPA, whose connection is Hibernate's.
 */
@Tag("gate")
class JpaFenceTests {

	private final LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();

	private EntityManager entities;

	private TransactionTemplate transactions;

	@BeforeEach
	void start() {
		JdbcDataSource dataSource = new JdbcDataSource();
		dataSource.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
		HibernateJpaVendorAdapter hibernate = new HibernateJpaVendorAdapter();
		hibernate.setGenerateDdl(true);
		this.factory.setDataSource(dataSource);
		this.factory.setJpaVendorAdapter(hibernate);
		this.factory.setManagedTypes(PersistenceManagedTypes.of(Account.class.getName()));
		this.factory.afterPropertiesSet();
		this.entities = SharedEntityManagerCreator.createSharedEntityManager(this.factory.getObject());
		TransactionFence fence = new TransactionFence(new Fence("lock_"), null, (any) -> null,
				(lock) -> List.of("shop/" + lock), Ticker.system(), (task) -> () -> {
				}, null);
		JpaTransactionManager manager = new JpaTransactionManager(this.factory.getObject());
		manager.setTransactionExecutionListeners(List.of(new LeaseTransactionListener(() -> fence)));
		this.transactions = new TransactionTemplate(manager);
		this.transactions.executeWithoutResult((status) -> this.entities.persist(new Account()));
	}

	@AfterEach
	void stop() {
		this.factory.destroy();
	}

	@Test
	void holderThatWasPausedBeforeItsTransactionCannotCommit() {
		deposit(1);
		CompletableFuture.runAsync(() -> deposit(2)).join();
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> deposit(1))
			.withMessageContaining("later holder");
		deposit(2);
		assertThat(this.entities.find(Account.class, 1).balance).isEqualTo(3);
	}

	@Test
	void managerWithoutDataSourceIsReportedOnce() {
		((JpaTransactionManager) this.transactions.getTransactionManager()).setDataSource(null);
		try (Warnings warnings = new Warnings(TransactionFence.class)) {
			deposit(1);
			deposit(2);
			assertThat(warnings.messages()).singleElement().asString().contains("not fenced", "JpaTransactionManager");
			this.transactions.executeWithoutResult((status) -> new UnfencedTransactionWarnings().checkRunning());
			assertThat(warnings.messages()).hasSize(2);
		}
	}

	private void deposit(long token) {
		FakeLease lease = new FakeLease(LockName.of("account"), token, null, (released) -> {
		});
		try (LeaseScope scope = LeaseScope.open(new SharedLease(this, lease))) {
			this.transactions.executeWithoutResult((status) -> this.entities.find(Account.class, 1).balance++);
		}
	}

	/**
	 * An account.
	 */
	@Entity(name = "account")
	static class Account {

		@Id
		private int id = 1;

		private int balance;

	}

}
