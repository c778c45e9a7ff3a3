package com.example.shop;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import javax.sql.DataSource;

import com.example.shop.enhanced.Enhancement;
import com.example.shop.model.Stock;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.SessionFactory;
import org.hibernate.resource.jdbc.spi.StatementInspector;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.ResourceLoader;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypesScanner;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.StringUtils;

/**
 * The application in which the programs run. It uses H2, or PostgreSQL with
 * {@code -Dpostgres}.
 */
public final class Shop implements AutoCloseable {

	private static final String HIBERNATE = "spring.jpa.properties.hibernate.";

	/** The property with which a session gets a new connection for each transaction. */
	public static final String RELEASE_AFTER_TRANSACTION = HIBERNATE
			+ "connection.handling_mode=DELAYED_ACQUISITION_AND_RELEASE_AFTER_TRANSACTION";

	private static final AtomicInteger databases = new AtomicInteger();

	private static final AtomicInteger statements = new AtomicInteger();

	private static Shop shared;

	private final ConfigurableApplicationContext application;

	private final EntityManagerFactory factory;

	private final EntityManager entities;

	private final JdbcTemplate jdbc;

	private final Service service;

	private final List<Tables> tables = new ArrayList<>();

	private final List<String> seen = new ArrayList<>();

	private volatile boolean locking;

	private List<String> changeWarnings = List.of();

	Shop(Consumer<GenericApplicationContext> beans, String... properties) {
		this.application = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.initializers((context) -> beans.accept((GenericApplicationContext) context))
			.properties(TestTimeouts.properties())
			.properties("spring.application.name=shop", "spring.main.banner-mode=off", "lock.restart-guard=0",
					"spring.data.jpa.repositories.enabled=false", "spring.data.jdbc.repositories.enabled=false",
					"spring.jpa.hibernate.ddl-auto=create-only",
					HIBERNATE + "session_factory.statement_inspector=" + Counter.class.getName())
			.properties(properties)
			.run();
		this.factory = this.application.getBean(EntityManagerFactory.class);
		this.entities = SharedEntityManagerCreator.createSharedEntityManager(this.factory);
		this.jdbc = this.application.getBean(JdbcTemplate.class);
		this.service = this.application.getBean(Service.class);
		this.tables.add(new Tables(this.jdbc, ""));
	}

	/**
	 * Returns the shop with the whole model, which all tests of a JVM use one after the
	 * other.
	 */
	public static synchronized Shop shared() {
		if (shared == null) {
			shared = new Shop(
					(context) -> context.registerBean(PersistenceManagedTypes.class, () -> wholeModel(context)),
					"spring.datasource.url=" + createDatabase(), HIBERNATE + "cache.region.factory_class=jcache",
					HIBERNATE + "javax.cache.missing_cache_strategy=create",
					"lock.locks.unrefreshed.refresh-entities=false");
			shared.jdbc.batchUpdate("alter table branch drop column meters", "alter table place drop column meters");
		}
		return shared;
	}

	private static PersistenceManagedTypes wholeModel(ResourceLoader resources) {
		List<String> names = new ArrayList<>(List.of(Enhancement.FOLDER.getName(), Enhancement.DOCUMENT.getName()));
		names.addAll(new PersistenceManagedTypesScanner(resources).scan(Stock.class.getPackageName())
			.getManagedClassNames());
		return PersistenceManagedTypes.of(names, List.of());
	}

	/**
	 * Starts a shop that has only stocks, and that gets a new connection for each
	 * transaction.
	 */
	static Shop ofStocks(DataSource dataSource, String... properties) {
		String[] common = { RELEASE_AFTER_TRANSACTION, HIBERNATE + "cache.use_second_level_cache=false" };
		return new Shop((context) -> {
			context.registerBean(DataSource.class, () -> dataSource);
			context.registerBean(PersistenceManagedTypes.class,
					() -> PersistenceManagedTypes.of(Stock.class.getName()));
		}, StringUtils.concatenateStringArrays(common, properties));
	}

	/** Starts a shop that has only the given entities. */
	static Shop of(List<Class<?>> entities, String url, String... properties) {
		return of(entities, List.of(), url, properties);
	}

	/** Starts a shop that has only the given entities, and further beans. */
	static Shop of(List<Class<?>> entities, List<Object> beans, String url, String... properties) {
		String[] names = entities.stream().map(Class::getName).toArray(String[]::new);
		String[] common = { "spring.datasource.url=" + url, HIBERNATE + "cache.use_second_level_cache=false" };
		return new Shop((context) -> {
			beans.forEach((bean) -> context.getBeanFactory().registerSingleton(bean.getClass().getName(), bean));
			context.registerBean(PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of(names));
		}, StringUtils.concatenateStringArrays(common, properties));
	}

	/**
	 * Starts a shop that has only the entities of the given topics.
	 * @param stores the schemas or databases whose rows a run restores and reads, by name
	 * @param beans the data source, and any further beans
	 */
	public static Shop of(List<Topic> topics, Map<String, JdbcTemplate> stores, List<Object> beans,
			String... properties) {
		String[] names = topics.stream()
			.flatMap((topic) -> topic.entities().stream())
			.map(Class::getName)
			.toArray(String[]::new);
		Shop shop = new Shop((context) -> {
			beans.forEach((bean) -> context.getBeanFactory().registerSingleton(bean.getClass().getName(), bean));
			context.registerBean(PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of(names));
		}, StringUtils.addStringToArray(properties, HIBERNATE + "cache.use_second_level_cache=false"));
		shop.tables.clear();
		stores.forEach((name, store) -> shop.tables.add(new Tables(store, name + ".")));
		return shop;
	}

	/** Returns the URL of an empty database. */
	static String createDatabase() {
		if (System.getProperty("postgres") != null) {
			return PostgresDatabase.create().url();
		}
		return "jdbc:h2:mem:shop" + databases.incrementAndGet()
				+ ";DB_CLOSE_DELAY=-1;DB_CLOSE_ON_EXIT=FALSE;QUERY_CACHE_SIZE=500";
	}

	/** Returns the entity manager that Spring would inject into a bean. */
	public EntityManager entities() {
		return this.entities;
	}

	public EntityManagerFactory factory() {
		return this.factory;
	}

	public JdbcTemplate jdbc() {
		return this.jdbc;
	}

	/**
	 * Runs a program on the first rows of the given topics.
	 * @param locking whether the locked methods take their locks
	 */
	public Outcome run(List<Topic> topics, boolean locking, Runnable program) {
		this.tables.forEach((each) -> each.reset(topics));
		this.factory.unwrap(SessionFactory.class).getCache().evictAllRegions();
		this.locking = locking;
		this.seen.clear();
		statements.set(0);
		try (Warnings warnings = new Warnings(this.application)) {
			RuntimeException failure = null;
			try {
				program.run();
			}
			catch (RuntimeException ex) {
				failure = ex;
			}
			List<String> rows = this.tables.stream().flatMap((each) -> each.rows(topics).stream()).toList();
			this.changeWarnings = warnings.changes();
			return new Outcome(rows, List.copyOf(this.seen), failure, warnings.messages(), statements.get());
		}
	}

	/**
	 * Returns the warnings of the last run that the refresh has changed an entity. They
	 * are no part of the outcome, because they do not excuse a lost update.
	 */
	public List<String> changeWarnings() {
		return this.changeWarnings;
	}

	<T> T bean(Class<T> type) {
		return this.application.getBean(type);
	}

	/** Runs work in one persistence context, as open-in-view does for a web request. */
	public void inRequest(Runnable work) {
		try (EntityManager view = this.factory.createEntityManager()) {
			TransactionSynchronizationManager.bindResource(this.factory, new EntityManagerHolder(view));
			work.run();
		}
		finally {
			TransactionSynchronizationManager.unbindResource(this.factory);
		}
	}

	/** Runs work in a method that has no lock. */
	public void call(Call call, Runnable work) {
		switch (call) {
			case TRANSACTION -> this.service.transaction(work);
			case READ_ONLY_TRANSACTION -> this.service.readOnlyTransaction(work);
			case NEW_TRANSACTION -> this.service.newTransaction(work);
			case NO_TRANSACTION -> work.run();
		}
	}

	/**
	 * Runs work in a method that locks the keys, unless this is the run without locks.
	 */
	public void callLocked(Call call, List<Long> keys, Runnable work) {
		if (!this.locking) {
			call(call, work);
			return;
		}
		switch (call) {
			case TRANSACTION -> this.service.lockedTransaction(keys, work);
			case READ_ONLY_TRANSACTION -> this.service.lockedReadOnlyTransaction(keys, work);
			case NEW_TRANSACTION -> this.service.lockedNewTransaction(keys, work);
			case NO_TRANSACTION -> this.service.lockedWithoutTransaction(keys, work);
		}
	}

	/** Runs work on another thread, and so on another connection, and waits for it. */
	public void elsewhere(Runnable work) {
		CompletableFuture.runAsync(work).join();
	}

	/** Adds a value that the program has read to its outcome. */
	public void see(Object value) {
		this.seen.add(String.valueOf(value));
	}

	@Override
	public void close() {
		this.application.close();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Service.class)
	static class Application {

	}

	/** Counts the statements of Hibernate. */
	public static class Counter implements StatementInspector {

		@Override
		public String inspect(String sql) {
			statements.incrementAndGet();
			return sql;
		}

	}

}
