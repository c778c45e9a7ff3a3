package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import io.quorumlock.LockName;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * A transaction makes a booking, takes a lock, catches the failure of the fence, and
 * makes a second booking. Either both bookings are stored, or the commit fails.
 */
@Tag("gate")
class EndedTransactionTests {

	private final List<AutoCloseable> opened = new ArrayList<>();

	private String url;

	private DataSource dataSource;

	private JdbcTemplate jdbc;

	private JdbcTemplate observer;

	private TransactionFence fence;

	/** What the application has caught. */
	private Throwable caught;

	@AfterEach
	void close() throws Exception {
		for (AutoCloseable each : this.opened) {
			each.close();
		}
	}

	@ParameterizedTest
	@EnumSource
	@Installed("mariadbd")
	void snapshotConflictOnMariaDbFailsTheCommit(Place place) throws SQLException {
		start(SharedDatabases.mariaDb());
		TransactionTemplate transactions = transactions(place);
		Runnable conflict = () -> {
			takeSnapshotBeforeAnotherHolder();
			at(place, transactions, () -> lock("account"));
			book(2);
		};
		assertNothingIsCommitted(transactions,
				(place == Place.BEFORE_COMMIT) ? () -> beforeCommit(conflict) : conflict);
		assertThat(this.caught).isInstanceOf(ConcurrencyFailureException.class)
			.hasMessageContainingAll("account", "innodb_snapshot_isolation", "READ COMMITTED");
		transactions.executeWithoutResult((status) -> book(3));
		assertThat(bookings()).as("after the next transaction of the thread").containsExactly(3);
	}

	@Test
	@Installed("mariadbd")
	void readCommittedAvoidsTheSnapshotConflict() throws SQLException {
		start(SharedDatabases.mariaDb());
		TransactionTemplate transactions = transactions(Place.JDBC);
		transactions.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED);
		transactions.executeWithoutResult((status) -> {
			takeSnapshotBeforeAnotherHolder();
			lock("account");
			book(2);
		});
		assertThat(this.caught).isNull();
		assertThat(bookings()).containsExactly(1, 2);
	}

	@ParameterizedTest
	@ValueSource(strings = { "mariadb", "mysql" })
	@Installed({ "mariadbd", "mysqld" })
	void deadlockFailsTheCommit(String product) throws SQLException {
		start(product.equals("mysql") ? SharedDatabases.mySql() : SharedDatabases.mariaDb());
		Connection former = open(DriverManager.getConnection(this.url));
		former.setAutoCommit(false);
		JdbcTemplate other = new JdbcTemplate(new SingleConnectionDataSource(former, true));
		other.execute("set innodb_lock_wait_timeout = 3600");
		new Fence("lock_").enter(former, Fence.State.NEW, "account", 2, 0);
		// InnoDB rolls back the transaction that has written less
		for (int id = 100; id < 150; id++) {
			other.update("insert into booking values (?)", id);
		}
		assertNothingIsCommitted(transactions(Place.JDBC), () -> {
			this.jdbc.execute("set innodb_lock_wait_timeout = 3600");
			book(1);
			CompletableFuture<?> blocked = CompletableFuture.runAsync(() -> {
				other.update("insert into booking values (1)");
				other.execute("rollback");
			}, (task) -> new Thread(task).start());
			lock("account");
			blocked.join();
			book(2);
		});
		assertThat(this.caught).isInstanceOf(ConcurrencyFailureException.class).hasMessageContaining("Deadlock");
	}

	@Test
	void missingTableLeavesTheTransactionIntactOnH2() throws SQLException {
		start("jdbc:h2:mem:" + UUID.randomUUID());
		this.observer.execute("drop table lock_fence");
		transactions(Place.JDBC).executeWithoutResult((status) -> {
			book(1);
			lock("account");
			book(2);
		});
		assertThat(this.caught).isInstanceOf(InvalidDataAccessResourceUsageException.class);
		assertThat(bookings()).containsExactly(1, 2);
	}

	/** The fence sets a savepoint for the first lock of a transaction. */
	@Test
	void failureOfTheFirstLockLeavesTheTransactionIntactOnPostgres() throws SQLException {
		startPostgres();
		transactions(Place.JDBC).executeWithoutResult((status) -> {
			book(1);
			lock("broken");
			book(2);
		});
		assertThat(this.caught).isNotNull();
		assertThat(bookings()).containsExactly(1, 2);
	}

	/** The driver would roll back, and report a success. */
	@Test
	void abortedTransactionFailsToCommitOnPostgres() throws SQLException {
		startPostgres();
		assertNothingIsCommitted(transactions(Place.JDBC), () -> {
			book(1);
			lock("account");
			lock("broken");
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void transactionCommitsAfterARollbackToItsOwnSavepointOnPostgres(boolean springKnowsTheSavepoint)
			throws SQLException {
		startPostgres();
		transactions(Place.JDBC).executeWithoutResult((status) -> {
			book(1);
			lock("account");
			if (springKnowsTheSavepoint) {
				Object savepoint = status.createSavepoint();
				lock("broken");
				status.rollbackToSavepoint(savepoint);
			}
			else {
				this.jdbc.execute("savepoint own");
				lock("broken");
				this.jdbc.execute("rollback to own");
			}
			book(2);
		});
		assertThat(this.caught).isNotNull();
		assertThat(bookings()).containsExactly(1, 2);
	}

	private void assertNothingIsCommitted(TransactionTemplate transactions, Runnable work) {
		Throwable thrown = catchThrowable(() -> transactions.executeWithoutResult((status) -> work.run()));
		assertThat(bookings()).isEmpty();
		assertThat(thrown).isNotNull().isSameAs(this.caught);
	}

	private void takeSnapshotBeforeAnotherHolder() {
		this.jdbc.execute("set innodb_snapshot_isolation = on");
		this.jdbc.queryForList("select id from booking");
		book(1);
		this.observer.update("insert into lock_fence (token, name) values (2, 'account')");
	}

	private void at(Place place, TransactionTemplate outer, Runnable work) {
		switch (place) {
			case JOINED -> outer.executeWithoutResult((status) -> work.run());
			case NESTED -> {
				TransactionTemplate nested = new TransactionTemplate(outer.getTransactionManager());
				nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
				Throwable unused = catchThrowable(() -> nested.executeWithoutResult((status) -> work.run()));
			}
			case OTHER_DATABASE -> {
				TransactionTemplate other = new TransactionTemplate(
						withListener(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"))));
				Throwable unused = catchThrowable(() -> other.executeWithoutResult((status) -> work.run()));
			}
			default -> work.run();
		}
	}

	private static void beforeCommit(Runnable work) {
		TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

			@Override
			public void beforeCommit(boolean readOnly) {
				work.run();
			}

		});
	}

	private void lock(String name) {
		this.caught = catchThrowable(() -> this.fence.join(TenantDatabase.lease(LockName.of(name), 3)));
	}

	private void book(int id) {
		this.jdbc.update("insert into booking values (?)", id);
	}

	private List<Integer> bookings() {
		return this.observer.queryForList("select id from booking order by id", Integer.class);
	}

	private void startPostgres() throws SQLException {
		start(open(PostgresDatabase.create()).url());
		this.observer.execute("alter table lock_fence add check (name <> 'broken')");
	}

	private void start(String database) throws SQLException {
		this.url = database;
		Connection admin = open(DriverManager.getConnection(database));
		new Fence("lock_").createTable(admin);
		this.observer = new JdbcTemplate(new SingleConnectionDataSource(admin, true));
		this.observer.execute("create table booking (id int primary key)");
		this.dataSource = new DriverManagerDataSource(database);
		this.jdbc = new JdbcTemplate(this.dataSource);
		String schema = this.observer.execute((ConnectionCallback<String>) new Fence("lock_")::schemaOfTable);
		this.fence = new TransactionFence(new Fence("lock_"), this.dataSource, (any) -> schema,
				(lock) -> List.of(lock.name()), Ticker.system(), (task) -> () -> {
				}, TestTimeouts.LIMIT);
	}

	private TransactionTemplate transactions(Place place) {
		return new TransactionTemplate(switch (place) {
			case JPA -> withListener(jpa());
			case MANAGER_WITHOUT_LISTENER -> new DataSourceTransactionManager(this.dataSource);
			default -> withListener(new DataSourceTransactionManager(this.dataSource));
		});
	}

	private AbstractPlatformTransactionManager withListener(AbstractPlatformTransactionManager manager) {
		manager.addListener(new LeaseTransactionListener(() -> this.fence).boundTo(manager));
		return manager;
	}

	private JpaTransactionManager jpa() {
		LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
		factory.setDataSource(this.dataSource);
		factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		factory.setManagedTypes(PersistenceManagedTypes.of(JpaFenceTests.Account.class.getName()));
		factory.afterPropertiesSet();
		return new JpaTransactionManager(open(factory.getObject()));
	}

	private <T extends AutoCloseable> T open(T resource) {
		this.opened.add(0, resource);
		return resource;
	}

	/** Where the lock is taken. */
	enum Place {

		JDBC, JPA, JOINED, NESTED, OTHER_DATABASE, BEFORE_COMMIT, MANAGER_WITHOUT_LISTENER

	}

}
