package io.quorumlock.verification.jpa;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.fake.FakeLockManager;
import jakarta.persistence.Access;
import jakarta.persistence.AccessType;
import jakarta.persistence.CascadeType;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OneToOne;
import jakarta.persistence.OrderBy;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.PostUpdate;
import jakarta.persistence.Version;
import org.hibernate.annotations.BatchSize;
import org.hibernate.annotations.Fetch;
import org.hibernate.annotations.FetchMode;
import org.hibernate.annotations.Immutable;
import org.hibernate.annotations.SQLRestriction;
import org.hibernate.resource.jdbc.spi.StatementInspector;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** An application with JPA, on a database that a test also changes behind its back. */
@Configuration(proxyBeanMethods = false)
@EnableTransactionManagement
@ImportAutoConfiguration({ AopAutoConfiguration.class, LockAutoConfiguration.class })
@Import(Shop.Service.class)
class Shop {

	static final List<String> statements = new CopyOnWriteArrayList<>();

	static AnnotationConfigApplicationContext start(String... properties) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues.of("lock.refresh-entities=true").and(properties).applyTo(context);
		context.register(Shop.class, FakeLockManager.class);
		context.refresh();
		return context;
	}

	@Bean(destroyMethod = "")
	EntityManagerFactory entityManagerFactory() {
		return Database.FACTORY;
	}

	@Bean
	JpaTransactionManager transactionManager() {
		return new JpaTransactionManager(Database.FACTORY);
	}

	/** Hibernate takes long to start, so all applications share it. */
	static final class Database {

		static final DataSource SOURCE = new DriverManagerDataSource("jdbc:h2:mem:earlier-reads;DB_CLOSE_DELAY=-1");

		static final EntityManagerFactory FACTORY = factory();

		private Database() {
		}

		private static EntityManagerFactory factory() {
			LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
			HibernateJpaVendorAdapter hibernate = new HibernateJpaVendorAdapter();
			hibernate.setGenerateDdl(true);
			factory.setDataSource(SOURCE);
			factory.setJpaVendorAdapter(hibernate);
			factory.setManagedTypes(PersistenceManagedTypes.of(
					Stream
						.concat(Stream.of(Product.class, Review.class, Supplier.class, Note.class, Manual.class,
								Shelf.class, Basket.class, Chart.class, Song.class, Total.class, FixedTotal.class),
								RareMappings.ENTITIES.stream())
						.map(Class::getName)
						.toArray(String[]::new)));
			factory.getJpaPropertyMap()
				.put("hibernate.session_factory.statement_inspector", (StatementInspector) (sql) -> {
					statements.add(sql);
					return sql;
				});
			factory.afterPropertiesSet();
			new JdbcTemplate(SOURCE).batchUpdate("drop table total", "drop table fixed_total");
			return factory.getObject();
		}

	}

	static class Service {

		@Transactional
		@DistributedLock("product")
		public void locked(Runnable work) {
			work.run();
		}

		@Transactional
		@DistributedLock("other")
		public void underOtherLock(Runnable work) {
			work.run();
		}

		@DistributedLock("product")
		public void withoutTransaction(Runnable work) {
			work.run();
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		@DistributedLock("product")
		public void inOwnTransaction(Runnable work) {
			work.run();
		}

	}

	@Entity(name = "product")
	@SQLRestriction("sold >= 0")
	static class Product {

		@Id
		int id;

		int sold;

		Instant soldAt;

		@Embedded
		Size size;

		@ManyToOne(cascade = CascadeType.ALL, fetch = FetchType.LAZY)
		Supplier supplier;

		@OneToOne(mappedBy = "product", cascade = CascadeType.ALL)
		Manual manual;

		@OneToMany(mappedBy = "product", cascade = CascadeType.ALL, orphanRemoval = true)
		@Fetch(FetchMode.SUBSELECT)
		List<Review> reviews = new ArrayList<>();

		@ElementCollection
		@BatchSize(size = 5)
		Set<String> tags = new HashSet<>();

		@ElementCollection
		Map<String, Size> boxes = new HashMap<>();

		transient Runnable onUpdate = () -> {
		};

		@PostUpdate
		void updated() {
			this.onUpdate.run();
		}

		public int sold() {
			return this.sold;
		}

	}

	@Embeddable
	static class Size {

		int width;

		Instant measuredAt;

	}

	@Entity(name = "review")
	static class Review {

		@Id
		int id;

		int stars;

		@ManyToOne(fetch = FetchType.LAZY)
		Product product;

	}

	@Entity(name = "manual")
	static class Manual {

		@Id
		int id;

		@OneToOne
		Product product;

	}

	@Entity(name = "supplier")
	static class Supplier {

		@Id
		int id;

		@Version
		int version;

		int debt;

		@OneToMany(mappedBy = "supplier", cascade = CascadeType.ALL)
		List<Product> products = new ArrayList<>();

		@OneToMany(mappedBy = "supplier")
		@OrderBy("place")
		List<Note> notes = new ArrayList<>();

	}

	@Entity(name = "note")
	static class Note {

		@Id
		int id;

		@Version
		int version;

		Integer place;

		@ManyToOne
		Supplier supplier;

	}

	@Entity(name = "chart")
	static class Chart {

		@Id
		int id;

		@OneToMany
		@JoinColumn(name = "chart_id")
		@OrderBy("place")
		Set<Song> songs;

		@ElementCollection
		List<Size> posters;

	}

	/** An entity whose hash code changes with its state. */
	@Entity(name = "song")
	static class Song {

		@Id
		int id;

		int place;

		@Override
		public boolean equals(Object other) {
			return other instanceof Song song && song.place == this.place;
		}

		@Override
		public int hashCode() {
			return this.place;
		}

	}

	/** The result of a native query, which has no table. */
	@Entity(name = "total")
	static class Total {

		@Id
		int id;

	}

	@Entity(name = "fixed_total")
	@Immutable
	static class FixedTotal {

		@Id
		int id;

	}

	@Entity(name = "basket")
	static class Basket {

		@Id
		int id;

		private transient List<String> content;

		@ElementCollection
		@Access(AccessType.PROPERTY)
		List<String> getItems() {
			return this.content;
		}

		void setItems(List<String> items) {
			if (this.content == null) {
				this.content = items;
			}
			else {
				this.content.clear();
				this.content.addAll(items);
			}
		}

	}

	@Entity(name = "shelf")
	static class Shelf {

		@Id
		int id;

		@ElementCollection
		@OrderColumn
		String[] labels;

	}

}
