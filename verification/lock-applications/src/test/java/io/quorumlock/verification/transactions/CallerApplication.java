package io.quorumlock.verification.transactions;

import java.util.List;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.LeaseRequest;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.template.LockTemplate;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An application with fenced transactions, in which callers take the lock "stock". */
final class CallerApplication implements AutoCloseable {

	final JdbcTemplate jdbc;

	final AbstractPlatformTransactionManager manager;

	final LockTemplate locks;

	private final ConfigurableApplicationContext context;

	CallerApplication(Manager kind, String url, String... arguments) {
		SpringApplicationBuilder builder = new SpringApplicationBuilder(Stock.class);
		if (kind == Manager.JPA) {
			builder.sources(Jpa.class);
		}
		this.context = builder.web(WebApplicationType.NONE)
			.initializers(new Unhurried())
			.properties("spring.flyway.enabled=false")
			.run(Stream
				.concat(Stream.of(arguments), Stream.of("--spring.datasource.url=" + url,
						"--spring.application.name=shop", "--lock.nodes=datasource", "--lock.restart-guard=0"))
				.toArray(String[]::new));
		this.jdbc = this.context.getBean(JdbcTemplate.class);
		this.manager = this.context.getBean(AbstractPlatformTransactionManager.class);
		this.locks = this.context.getBean(LockTemplate.class);
		this.jdbc.execute("create table booking (id int primary key)");
		this.jdbc.execute("create table customer (id int primary key, points int)");
		this.jdbc.execute("insert into customer values (1, 0)");
	}

	TransactionTemplate transaction(Propagation propagation) {
		TransactionTemplate template = new TransactionTemplate(this.manager);
		template.setPropagationBehavior(propagation.value());
		return template;
	}

	/** Takes the lock on an item, and then runs the work with a propagation. */
	void call(Way way, Propagation propagation, String item, Runnable work) {
		Runnable transactional = () -> transaction(propagation).executeWithoutResult((status) -> work.run());
		switch (way) {
			case NO_LOCK -> transactional.run();
			case TEMPLATE -> this.locks.run(LeaseRequest.of("stock", item), transactional);
			case ANNOTATION -> callAnnotated(propagation, item, work);
		}
	}

	private void callAnnotated(Propagation propagation, String item, Runnable work) {
		Stock stock = this.context.getBean(Stock.class);
		switch (propagation) {
			case REQUIRED -> stock.required(item, work);
			case SUPPORTS -> stock.supports(item, work);
			case MANDATORY -> stock.mandatory(item, work);
			case REQUIRES_NEW -> stock.requiresNew(item, work);
			case NOT_SUPPORTED -> stock.notSupported(item, work);
			case NEVER -> stock.never(item, work);
			case NESTED -> stock.nested(item, work);
		}
	}

	/** With JPA, this gives the refresh an entity to look at. */
	void readCustomer() {
		if (this.manager instanceof JpaTransactionManager jpa) {
			EntityManager entities = SharedEntityManagerCreator
				.createSharedEntityManager(jpa.getEntityManagerFactory());
			entities.find(Customer.class, 1);
		}
		else {
			this.jdbc.queryForList("select * from customer");
		}
	}

	void book(int id) {
		this.jdbc.update("insert into booking values (?)", id);
	}

	/** Returns the bookings, and removes them for the next case. */
	List<Integer> takeBookings() {
		List<Integer> bookings = this.jdbc.queryForList("select id from booking order by id", Integer.class);
		this.jdbc.update("delete from booking");
		return bookings;
	}

	@Override
	public void close() {
		this.context.close();
	}

	enum Manager {

		JDBC, JPA

	}

	enum Way {

		NO_LOCK, ANNOTATION, TEMPLATE

	}

	@EnableAutoConfiguration(exclude = DataRedisAutoConfiguration.class,
			excludeName = "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration")
	static class Stock {

		@Transactional(propagation = Propagation.REQUIRED)
		@DistributedLock(name = "stock", key = "#item")
		void required(String item, Runnable work) {
			work.run();
		}

		@Transactional(propagation = Propagation.SUPPORTS)
		@DistributedLock(name = "stock", key = "#item")
		void supports(String item, Runnable work) {
			work.run();
		}

		@Transactional(propagation = Propagation.MANDATORY)
		@DistributedLock(name = "stock", key = "#item")
		void mandatory(String item, Runnable work) {
			work.run();
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		@DistributedLock(name = "stock", key = "#item")
		void requiresNew(String item, Runnable work) {
			work.run();
		}

		@Transactional(propagation = Propagation.NOT_SUPPORTED)
		@DistributedLock(name = "stock", key = "#item")
		void notSupported(String item, Runnable work) {
			work.run();
		}

		@Transactional(propagation = Propagation.NEVER)
		@DistributedLock(name = "stock", key = "#item")
		void never(String item, Runnable work) {
			work.run();
		}

		@Transactional(propagation = Propagation.NESTED)
		@DistributedLock(name = "stock", key = "#item")
		void nested(String item, Runnable work) {
			work.run();
		}

	}

	static class Jpa {

		@Bean
		LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource dataSource) {
			LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
			factory.setDataSource(dataSource);
			factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
			factory.setManagedTypes(PersistenceManagedTypes.of(Customer.class.getName()));
			return factory;
		}

		@Bean
		JpaTransactionManager transactionManager(EntityManagerFactory factory) {
			return new JpaTransactionManager(factory);
		}

	}

	@Entity(name = "customer")
	static class Customer {

		@Id
		int id;

		int points;

	}

}
