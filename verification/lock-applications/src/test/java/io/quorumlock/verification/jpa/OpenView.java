package io.quorumlock.verification.jpa;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.reads.SessionCacheRefresher;
import io.quorumlock.verification.jpa.Shop.Database;
import io.quorumlock.verification.jpa.Shop.Product;
import io.quorumlock.verification.jpa.Shop.Review;
import io.quorumlock.verification.jpa.Shop.Service;
import jakarta.persistence.EntityManager;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs each test of the {@link Shop} in a persistence context like that of a web request.
 */
abstract class OpenView {

	private final JdbcTemplate database = new JdbcTemplate(Database.SOURCE);

	final EntityManager entities = Database.FACTORY.createEntityManager();

	final Warnings warnings = new Warnings(SessionCacheRefresher.class);

	private int expectedWarnings;

	ConfigurableApplicationContext application;

	Service service;

	TransactionTemplate transactions;

	@BeforeEach
	void openView() {
		Stream
			.of("review", "manual", "product_tags", "product_boxes", "product", "note", "supplier", "shelf_labels",
					"shelf", "song", "chart_posters", "chart")
			.forEach((table) -> change("delete from " + table));
		change("insert into supplier (id, version, debt) values (1, 0, 0)",
				"insert into product (id, sold, width, supplier_id) values (1, 0, 10, 1), (2, 0, 10, null)",
				"insert into review (id, stars, product_id) values (1, 1, 1), (2, 2, 1)",
				"insert into product_tags (product_id, tags) values (1, 'new')",
				"insert into product_boxes (product_id, boxes_key, width) values (1, 'small', 11)");
		start();
		TransactionSynchronizationManager.bindResource(Database.FACTORY, new EntityManagerHolder(this.entities));
	}

	void start(String... properties) {
		if (this.application != null) {
			this.application.close();
		}
		this.application = Shop.start(properties);
		this.service = this.application.getBean(Service.class);
		this.transactions = new TransactionTemplate(this.application.getBean(JpaTransactionManager.class));
	}

	@AfterEach
	void closeView() {
		TransactionSynchronizationManager.unbindResource(Database.FACTORY);
		this.entities.close();
		this.application.close();
		this.warnings.close();
		assertThat(this.warnings.messages()).hasSize(this.expectedWarnings);
		assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
	}

	void nothing() {
	}

	void asCaller(boolean inTransaction, Runnable work) {
		if (inTransaction) {
			this.transactions.executeWithoutResult((status) -> work.run());
		}
		else {
			work.run();
		}
	}

	void assertWarned(String method, String... texts) {
		assertThat(this.warnings.messages()).hasSize(this.expectedWarnings + texts.length);
		for (String text : texts) {
			assertThat(this.warnings.messages().get(this.expectedWarnings++)).contains("Service." + method + "(", text);
		}
	}

	Product product() {
		return this.entities.find(Product.class, 1);
	}

	Product loadedProduct() {
		Product product = product();
		Stream.of(product.reviews, product.tags, product.boxes).forEach(Hibernate::initialize);
		return product;
	}

	static Review review(int id) {
		Review review = new Review();
		review.id = id;
		return review;
	}

	/** Commits on another connection, as the previous holder of the lock does. */
	void change(String... statements) {
		CompletableFuture.runAsync(() -> this.database.batchUpdate(statements)).join();
	}

	int sold() {
		return this.database.queryForObject("select sold from product where id = 1", Integer.class);
	}

	List<String> column(String query) {
		return this.database.queryForList(query, String.class);
	}

	static List<String> statementsOf(Runnable work) {
		Shop.statements.clear();
		work.run();
		return List.copyOf(Shop.statements);
	}

}
