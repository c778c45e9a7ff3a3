package io.quorumlock.verification.jpa;

import java.util.List;
import java.util.UUID;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.boot.IncompatibleLibraryWarning;
import io.quorumlock.spring.boot.RenamingExtension;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.Warnings;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import org.hibernate.engine.spi.SessionImplementor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What happens if a later version of Hibernate lacks something that the refresh uses. */
@Tag("slow")
@ExtendWith(RenamingExtension.class)
class ChangedHibernateTests {

	private static final String JPA = "io.quorumlock.spring.reads.jpa.";

	private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

	/** Stands for another holder, whose statements commit at once. */
	private final JdbcTemplate other = new JdbcTemplate(new DriverManagerDataSource(this.url));

	private EntityManagerFactory factory;

	private EntityManager entities;

	private TransactionTemplate transactions;

	private Service service;

	@ParameterizedTest
	@CsvSource({ JPA + "HistoryListeners, getEventEngine", JPA + "HistoryListeners, getDirtyProperties",
			JPA + "HibernateContext, reentrantSafeEntityEntries", JPA + "PartialRefreshGuard, SessionEventListener" })
	void methodRunsWithoutARefreshThatHasChangedNothing(String prefix, String name) {
		assertThat(warningsOf(() -> {
			this.transactions.executeWithoutResult((status) -> stock().sold++);
			assertThat(sold()).isOne();
			assertRunsWithoutRefresh();
			assertRunsWithoutRefresh();
		})).singleElement()
			.asString()
			.contains("no longer refreshed", name.substring(0, 10), IncompatibleLibraryWarning.REMEDY);
	}

	@ParameterizedTest
	@CsvSource(JPA + "EntityAttribute, deepCopy")
	void transactionCannotCommitHalfOfARefresh(String prefix, String name) {
		assertThat(warningsOf(() -> {
			assertThatIllegalStateException().isThrownBy(() -> this.transactions.executeWithoutResult((status) -> {
				this.entities.createNativeQuery("insert into stock (id, sold) values (2, 0)").executeUpdate();
				refreshFails();
				// Hibernate does not flush an empty session
				this.entities.clear();
			})).withMessageContaining("failed halfway");
			assertThat(this.other.queryForList("select id from stock", Integer.class)).containsExactly(1);
			assertRunsWithoutRefresh();
		})).singleElement().asString().contains("no longer refreshed");
	}

	@ParameterizedTest
	@CsvSource(JPA + "EntityAttribute, deepCopy")
	void sessionOfAViewCannotSaveHalfOfARefreshLater(String prefix, String name) {
		warningsOf(() -> {
			try (EntityManager view = this.factory.createEntityManager()) {
				TransactionSynchronizationManager.bindResource(this.factory, new EntityManagerHolder(view));
				refreshFails();
				assertThatThrownBy(() -> this.transactions.executeWithoutResult((status) -> stock().sold++))
					.hasStackTraceContaining("failed halfway");
			}
			finally {
				TransactionSynchronizationManager.unbindResource(this.factory);
			}
			assertThat(sold()).isEqualTo(10);
		});
	}

	@ParameterizedTest
	@CsvSource(JPA + ", org/hibernate+org.hibernate")
	void applicationWithAnotherProviderStarts(String prefix, String names) {
		assertThat(warningsOf(this::assertRunsWithoutRefresh)).singleElement()
			.asString()
			.contains("only the persistence contexts of Hibernate");
	}

	@Test
	void errorOfTheApplicationReachesTheCallerAndEndsNoLaterRefresh() {
		assertThat(warningsOf(() -> {
			assertThatThrownBy(() -> sellAfter("update stock set sold = -1")).isInstanceOf(NoClassDefFoundError.class);
			assertThat(sold()).isEqualTo(-1);
			this.other.update("update stock set sold = 0");
			sellAfter("update stock set sold = 10");
			assertThat(sold()).isEqualTo(11);
		})).isEmpty();
	}

	@Test
	void sessionThatIsRefreshedOftenGetsOnlyOneGuard() {
		warningsOf(() -> {
			try (EntityManager view = this.factory.createEntityManager()) {
				TransactionSynchronizationManager.bindResource(this.factory, new EntityManagerHolder(view));
				Stock stock = stock();
				for (int i = 0; i < 3; i++) {
					this.other.update("update stock set sold = sold + 10");
					this.service.locked(this::stock);
				}
				assertThat(stock.sold).isEqualTo(30);
				Object events = view.unwrap(SessionImplementor.class).getEventListenerManager();
				assertThat((Object[]) ReflectionTestUtils.getField(events, "listeners"))
					.filteredOn((listener) -> listener.getClass().getName().startsWith(JPA))
					.extracting((listener) -> listener.getClass().getSimpleName())
					.containsExactlyInAnyOrder("PartialRefreshGuard", "SourceCheck");
			}
			finally {
				TransactionSynchronizationManager.unbindResource(this.factory);
			}
		});
	}

	private void sellAfter(String otherUpdate) {
		this.transactions.executeWithoutResult((status) -> {
			stock();
			this.other.update(otherUpdate);
			this.service.locked(() -> stock().sold++);
		});
	}

	private void refreshFails() {
		stock();
		this.other.update("update stock set sold = 10 where id = 1");
		assertThatIllegalStateException().isThrownBy(() -> this.service.locked(() -> stock().sold++))
			.withMessageContaining("failed halfway")
			.withCauseInstanceOf(NoSuchMethodError.class);
	}

	private void assertRunsWithoutRefresh() {
		int read = sold();
		sellAfter("update stock set sold = sold + 10");
		assertThat(sold()).isEqualTo(read + 1);
	}

	private Stock stock() {
		return this.entities.find(Stock.class, 1);
	}

	private int sold() {
		return this.other.queryForObject("select sold from stock where id = 1", Integer.class);
	}

	private List<String> warningsOf(Runnable work) {
		this.other.execute("create table stock (id int primary key, sold int); insert into stock values (1, 0)");
		try (Warnings warnings = new Warnings("io.quorumlock")) {
			new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class))
				.withUserConfiguration(FakeLockManager.class, Service.class)
				.withPropertyValues("lock.refresh-entities=true")
				.withBean(LocalContainerEntityManagerFactoryBean.class, this::factory)
				.run((context) -> {
					this.factory = context.getBean(EntityManagerFactory.class);
					this.entities = SharedEntityManagerCreator.createSharedEntityManager(this.factory);
					this.transactions = new TransactionTemplate(new JpaTransactionManager(this.factory));
					this.service = context.getBean(Service.class);
					work.run();
				});
			return warnings.messages();
		}
	}

	private LocalContainerEntityManagerFactoryBean factory() {
		LocalContainerEntityManagerFactoryBean bean = new LocalContainerEntityManagerFactoryBean();
		bean.setDataSource(new DriverManagerDataSource(this.url));
		bean.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		bean.setManagedTypes(PersistenceManagedTypes.of(Stock.class.getName()));
		return bean;
	}

	static class Service {

		@DistributedLock("stock")
		public void locked(Runnable work) {
			work.run();
		}

	}

	@Entity(name = "stock")
	static class Stock {

		@Id
		int id;

		@Convert(converter = FailingConverter.class)
		int sold;

	}

	static class FailingConverter implements AttributeConverter<Integer, Integer> {

		@Override
		public Integer convertToDatabaseColumn(Integer attribute) {
			return attribute;
		}

		@Override
		public Integer convertToEntityAttribute(Integer column) {
			if (column != null && column < 0) {
				throw new NoClassDefFoundError("com/example/Returns");
			}
			return column;
		}

	}

}
