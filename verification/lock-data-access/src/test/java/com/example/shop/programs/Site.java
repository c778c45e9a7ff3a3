package com.example.shop.programs;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.example.shop.Call;
import com.example.shop.Shop;
import com.example.shop.model.Account;
import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.PostgresServer;
import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A running shop with the databases that a {@link Setting} needs. */
final class Site implements AutoCloseable {

	static final List<String> TENANTS = List.of("a", "b");

	/** Work for which a program may choose the replica. */
	static final String READ_ONLY = "read-only transactions";

	static final String NOT_IN_TRANSACTION = "work outside a transaction";

	/** The name of the default tenant, or of the primary. */
	private static final String MAIN = "main";

	private static final String REPLICA = "replica";

	/** Advances {@code updated_at} by a second, so that all runs have the same rows. */
	private static final String TRIGGER = """
			create or replace function touch() returns trigger language plpgsql as
			$$ begin new.updated_at = coalesce(old.updated_at, '2030-01-01') + interval '1 s'; return new; end $$;
			create trigger touch before update on %s for each row execute function touch();
			""";

	private static final String POLICY = """
			alter table %1$s enable row level security, force row level security;
			create policy tenant on %1$s using
			(current_setting('app.tenant', true) = case when id in (1, 2, 3, 8) then 'a' else 'b' end);
			""";

	private static final String ACCOUNTS = """
			create table account (id bigint primary key, balance int, updated_at timestamp, owner varchar(255));
			create table posting (id bigint primary key, amount int, account_id bigint references account);
			""";

	private final Setting setting;

	/** The administrator's access to each set of tables. */
	private final Map<String, JdbcTemplate> stores = new TreeMap<>();

	private final Deque<Runnable> cleanup = new ArrayDeque<>();

	private final List<Object> beans = new ArrayList<>();

	/** The current tenant, or the work that goes to the replica. */
	private final ThreadLocal<String> choice = ThreadLocal.withInitial(() -> MAIN);

	/** The statement that chooses the tenant of a transaction. */
	private String setLocal;

	private Shop shop;

	private Site(Setting setting) {
		this.setting = setting;
	}

	static Site start(Setting setting) {
		Site site = new Site(setting);
		try {
			switch (setting) {
				case SHARED -> site.shop = Shop.shared();
				case CALLBACKS, JSONB -> site.startWithOneDatabase();
				case SEARCH_PATH_BY_LISTENER, SEARCH_PATH_IN_METHOD -> site.startWithSearchPath();
				case POLICY_BY_LISTENER, POLICY_IN_METHOD -> site.startWithPolicy();
				case ROUTED_SCHEMAS, ROUTED_DATABASES -> site.startWithRoutedTenants();
				case ROUTED_REPLICA -> site.startWithRoutedReplica();
				case HIDDEN_REPLICA -> site.startWithHiddenReplica();
			}
			return site;
		}
		catch (RuntimeException ex) {
			site.close();
			throw ex;
		}
	}

	private void startWithOneDatabase() {
		String url = createDatabase().url();
		JdbcTemplate main = addStore(MAIN, url);
		startShop(pool(url));
		if (this.setting == Setting.CALLBACKS) {
			main.execute(TRIGGER.formatted("purchase") + TRIGGER.formatted("patient"));
		}
	}

	private void startWithSearchPath() {
		PostgresDatabase database = createDatabase();
		addStore(MAIN, database.url());
		TENANTS.forEach((tenant) -> addStore(tenant, createSchema(database, tenant)).execute(ACCOUNTS));
		startWithSetLocal(database.url(), "set local search_path = %s");
	}

	private void startWithPolicy() {
		PostgresDatabase database = createDatabase();
		JdbcTemplate main = addStore(MAIN, database.url());
		// No policy applies to the administrator
		String user = database.name() + "_user";
		main.batchUpdate("create role " + user + " login", "grant all on schema public to " + user);
		startWithSetLocal(database.url().replace("user=postgres", "user=" + user), "set local app.tenant = '%s'");
		main.execute(POLICY.formatted("account") + POLICY.formatted("posting"));
	}

	private void startWithSetLocal(String url, String statement) {
		this.setLocal = statement;
		if (!this.setting.choosesTenantInMethod()) {
			this.beans.add(new TransactionExecutionListener() {

				@Override
				public void afterBegin(TransactionExecution transaction, Throwable failure) {
					setTenantOfTransaction();
				}

			});
		}
		startShop(pool(url));
	}

	private void startWithRoutedTenants() {
		PostgresDatabase database = createDatabase();
		addStore(MAIN, database.url());
		for (String tenant : TENANTS) {
			String url = (this.setting == Setting.ROUTED_SCHEMAS) ? createSchema(database, tenant)
					: createDatabase().url();
			addStore(tenant, url).execute(ACCOUNTS + TRIGGER.formatted("account"));
		}
		startWithRouting(router(this.choice::get), database.url());
		// Until its first write, a tenant's database cannot be told from a replica.
		// TenantRouterTests has that case
		TENANTS.forEach((tenant) -> with(tenant, () -> this.shop.call(Call.TRANSACTION, () -> {
			Account first = new Account();
			first.id = 1;
			this.shop.entities().persist(first);
		})));
	}

	/** H2 gives both databases the same name, as a real replica has it. */
	private void startWithRoutedReplica() {
		String url = "jdbc:h2:mem:%s/shop";
		addStore(MAIN, url.formatted(MAIN));
		addStore(REPLICA, url.formatted(REPLICA)).execute(ACCOUNTS);
		startWithRouting(new LazyConnectionDataSourceProxy(router(this::server)), url.formatted(MAIN));
	}

	/** Only the servers themselves can tell the replica from the primary. */
	private void startWithHiddenReplica() {
		PostgresDatabase primary = createDatabase();
		PostgresServer replica = PostgresServer.start();
		this.cleanup.push(replica::close);
		replica.execute("create database " + primary.name());
		addStore(MAIN, primary.url());
		addStore(REPLICA, replica.url().replace("/" + replica.name(), "/" + primary.name())).execute(ACCOUNTS);
		startWithRouting(new LazyConnectionDataSourceProxy(new HiddenRouter(primary.url())), primary.url());
	}

	private String server() {
		boolean usesReplica = switch (this.choice.get()) {
			case READ_ONLY -> TransactionSynchronizationManager.isCurrentTransactionReadOnly();
			case NOT_IN_TRANSACTION -> !TransactionSynchronizationManager.isActualTransactionActive();
			default -> false;
		};
		return usesReplica ? REPLICA : MAIN;
	}

	private DataSource router(Supplier<String> key) {
		AbstractRoutingDataSource router = new AbstractRoutingDataSource() {

			@Override
			protected Object determineCurrentLookupKey() {
				return key.get();
			}

		};
		Map<Object, Object> targets = new HashMap<>();
		this.stores.forEach((name, store) -> targets.put(name, store.getDataSource()));
		router.setTargetDataSources(targets);
		router.afterPropertiesSet();
		return router;
	}

	private void startWithRouting(DataSource dataSource, String urlOfLocks) {
		startShop(dataSource, Shop.RELEASE_AFTER_TRANSACTION, "lock.jdbc.url=" + urlOfLocks,
				"lock.fence-transactions=false");
	}

	private void startShop(DataSource dataSource, String... properties) {
		this.shop = Shop.of(this.setting.topics(), this.stores,
				Stream.concat(Stream.of(dataSource), this.beans.stream()).toList(), properties);
		this.cleanup.push(this.shop::close);
	}

	private PostgresDatabase createDatabase() {
		PostgresDatabase database = PostgresDatabase.create();
		this.cleanup.push(database::close);
		return database;
	}

	/** Returns the URL whose connections use the new schema. */
	private static String createSchema(PostgresDatabase database, String name) {
		database.execute("create schema " + name);
		return database.url() + "&currentSchema=" + name;
	}

	private JdbcTemplate addStore(String name, String url) {
		JdbcTemplate store = new JdbcTemplate(pool(url));
		this.stores.put(name, store);
		return store;
	}

	private DataSource pool(String url) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		pool.setMinimumIdle(1);
		this.cleanup.push(pool::close);
		return pool;
	}

	Setting setting() {
		return this.setting;
	}

	Shop shop() {
		return this.shop;
	}

	String choice() {
		return this.choice.get();
	}

	/** Runs work for a tenant, or while some of the work goes to the replica. */
	void with(String choice, Runnable work) {
		this.choice.set(choice);
		try {
			work.run();
		}
		finally {
			this.choice.remove();
		}
	}

	/** Does what each transactional method of the application begins with. */
	void enterTransactionalMethod() {
		if (this.setting.choosesTenantInMethod()) {
			setTenantOfTransaction();
		}
	}

	/**
	 * Lets a connection see the chosen tenant's rows while it reads, even if it is in no
	 * transaction that could have chosen the tenant.
	 */
	void readAsTenant(Connection connection, Runnable reads) throws SQLException {
		if (this.setLocal == null || !TENANTS.contains(this.choice.get()) || !connection.getAutoCommit()) {
			reads.run();
			return;
		}
		connection.setAutoCommit(false);
		try (Statement statement = connection.createStatement()) {
			statement.execute(this.setLocal.formatted(this.choice.get()));
			reads.run();
		}
		finally {
			connection.rollback();
			connection.setAutoCommit(true);
		}
	}

	private void setTenantOfTransaction() {
		if (TENANTS.contains(this.choice.get())) {
			this.shop.jdbc().execute(this.setLocal.formatted(this.choice.get()));
		}
	}

	@Override
	public void close() {
		this.cleanup.forEach(Runnable::run);
	}

	/** Returns a proxy that has another result for one method. */
	private static <T> T override(Class<T> type, T target, String method, Object result) {
		ProxyFactory factory = new ProxyFactory(type,
				(MethodInterceptor) (call) -> call.getMethod().getName().equals(method) ? result : call.proceed());
		factory.setTarget(target);
		return type.cast(factory.getProxy());
	}

	/**
	 * Chooses the server as a proxy in front of the database does. All its connections
	 * have the same URL.
	 */
	private final class HiddenRouter extends AbstractDataSource {

		private final String url;

		HiddenRouter(String url) {
			this.url = url;
		}

		@Override
		public Connection getConnection() throws SQLException {
			Connection connection = Site.this.stores.get(server()).getDataSource().getConnection();
			return override(Connection.class, connection, "getMetaData",
					override(DatabaseMetaData.class, connection.getMetaData(), "getURL", this.url));
		}

		@Override
		public Connection getConnection(String user, String password) throws SQLException {
			return getConnection();
		}

	}

}
