package io.quorumlock.verification.jpa;

import java.sql.Connection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.quorumlock.spring.transaction.TransactionListeners;
import io.quorumlock.verification.jpa.Shop.Manual;
import io.quorumlock.verification.jpa.Shop.Product;
import io.quorumlock.verification.jpa.Shop.Review;
import io.quorumlock.verification.jpa.Shop.Shelf;
import io.quorumlock.verification.jpa.Shop.Supplier;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;

import org.springframework.dao.DataAccessException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A caller reads entities, another holder of the lock changes them, and the caller then
 * calls a locked method.
 */
@Tag("gate")
class SessionCacheRefresherTests extends OpenView {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void methodSeesTheCurrentStateAndTheEntityStaysAttached(boolean inTransaction) {
		asCaller(inTransaction, () -> {
			Product product = product();
			change("update product set sold = 5, width = 20");
			this.service.locked(() -> product().sold++);
			assertThat(product()).isSameAs(product);
			assertThat(product.size.width).isEqualTo(20);
			assertThat(product.reviews).hasSize(2);
		});
		assertThat(sold()).isEqualTo(6);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void collectionsAreRefreshedAndCanBeChanged(boolean inTransaction) {
		asCaller(inTransaction, () -> {
			Product product = loadedProduct();
			change("delete from review where id = 1", "update review set stars = 5",
					"insert into review (id, stars, product_id) values (3, 3, 1)", "delete from product_tags",
					"update product_boxes set width = 12");
			this.service.locked(() -> {
				assertThat(List.of(product.reviews, product.tags, product.boxes)).allMatch(Hibernate::isInitialized);
				assertThat(product.reviews).extracting((review) -> review.stars).containsExactly(5, 3);
				assertThat(product.tags).isEmpty();
				product.reviews.remove(1);
				product.tags.add("sale");
				product.boxes.get("small").width++;
			});
		});
		assertThat(column("select id from review")).containsExactly("2");
		assertThat(column("select tags from product_tags")).containsExactly("sale");
		assertThat(column("select width from product_boxes")).containsExactly("13");
	}

	@Test
	void collectionIsRefreshedAlthoughTheCallersQueryNoLongerFindsItsOwner() {
		this.entities.createQuery("from product where sold = 0", Product.class).getResultList();
		loadedProduct();
		change("update product set sold = 1");
		this.service.locked(() -> assertThat(product().reviews).hasSize(2));
	}

	@Test
	void unchangedObjectsThatTheCallerHoldsStillWork() {
		Product product = product();
		List<Review> lazy = product.reviews;
		Set<String> loaded = product.tags;
		Shop.Size box = product.boxes.get("small");
		Shop.Size size = product.size;
		Hibernate.initialize(loaded);
		this.service.locked(() -> {
			loaded.add("sale");
			size.width++;
			box.width++;
		});
		assertThat(Hibernate.isInitialized(lazy)).isFalse();
		assertThat(lazy).hasSize(2);
		assertThat(column("select tags from product_tags")).containsOnly("new", "sale");
		assertThat(column("select width from product where id = 1")).containsExactly("11");
		assertThat(column("select width from product_boxes")).containsExactly("12");
	}

	@Test
	void proxyReadOnlyModeAndRowLockAreKept() {
		asCaller(true, () -> {
			Product proxy = this.entities.getReference(Product.class, 1);
			assertThat(proxy.sold()).isZero();
			change("update product set sold = 5");
			Review review = this.entities.find(Review.class, 1, LockModeType.PESSIMISTIC_WRITE);
			this.service.locked(() -> assertThat(proxy.sold()).isEqualTo(5));
			this.entities.unwrap(Session.class).setReadOnly(proxy, true);
			this.service.underOtherLock(this::nothing);
			assertThat(product()).isSameAs(proxy).isSameAs(review.product);
			assertThat(this.entities.unwrap(Session.class).isReadOnly(Hibernate.unproxy(proxy))).isTrue();
			assertThat(this.entities.getLockMode(review)).isEqualTo(LockModeType.PESSIMISTIC_WRITE);
		});
	}

	@Test
	void associationsFollowTheDatabaseAndStayLoaded() {
		Product product = product();
		Review review = this.entities.find(Review.class, 1);
		change("update review set product_id = 2", "insert into manual (id, product_id) values (7, 1)");
		this.service.locked(this::nothing);
		assertThat(product.manual.id).isEqualTo(7);
		assertThat(review.product).isNotSameAs(product).matches(Hibernate::isInitialized);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void deletedRowIsNotFoundAndCanBeCreatedAgain(boolean inTransaction) {
		asCaller(inTransaction, () -> {
			this.entities.find(Review.class, 1);
			change("delete from review");
			this.service.locked(() -> {
				assertThat(this.entities.find(Review.class, 1)).isNull();
				this.entities.persist(review(1));
			});
		});
		assertThat(column("select id from review")).containsExactly("1");
	}

	@Test
	void rowThatIsOnlyHiddenKeepsItsCollections() {
		Hibernate.initialize(product().tags);
		change("update product set sold = -1");
		this.service.locked(() -> assertThat(product()).isNull());
		assertThat(column("select tags from product_tags")).hasSize(1);
		assertThat(column("select id from review")).hasSize(2);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void changeOfADeletedEntityFailsAsItDoesWithoutALock(boolean inTransaction) {
		Review review = this.entities.find(Review.class, 1);
		change("delete from review");
		assertThatExceptionOfType(OptimisticLockingFailureException.class)
			.isThrownBy(() -> asCaller(inTransaction, () -> this.service.locked(() -> {
				review.stars++;
				this.entities.merge(review);
			})));
		assertThat(column("select id from review")).isEmpty();
	}

	@Test
	void deletedEntityOfAVersionedOwnerIsNotInsertedAgain() {
		change("update product set supplier_id = 1");
		Hibernate.initialize(this.entities.find(Supplier.class, 1).products);
		change("delete from product where id = 2");
		this.service.locked(this::nothing);
		assertThat(column("select id from product")).containsExactly("1");
	}

	@Test
	void deletedEntityOfAFetchedCollectionIsReportedAndNotInsertedAgain() {
		change("update product set supplier_id = 1");
		this.entities.createQuery("from supplier s join fetch s.products", Supplier.class).getResultList();
		change("delete from product where id = 2");
		this.service.locked(() -> assertWarned("locked", "Supplier.products differs", "still refers to it"));
		assertThat(column("select id from product")).containsExactly("1");
	}

	@Test
	void versionedEntityIsLeftAloneEvenIfARefreshWouldCascadeToIt() {
		Supplier supplier = this.entities.find(Supplier.class, 1);
		product();
		change("update supplier set version = 1, debt = 5");
		assertThatExceptionOfType(OptimisticLockingFailureException.class).isThrownBy(() -> this.service.locked(() -> {
			assertThat(supplier.version).isZero();
			supplier.debt++;
		}));
	}

	@Test
	void pendingChangeAmongOnlyVersionedEntitiesIsNotReported() {
		this.entities.find(Supplier.class, 1).debt++;
		this.service.locked(this::nothing);
		assertThat(column("select debt from supplier")).containsExactly("1");
	}

	@ParameterizedTest
	@CsvSource({ "attribute, max(sold) from product, 1", "embedded, max(width) from product, 11",
			"element, width from product_boxes, 12", "collection, count(*) from product_tags, 2",
			"replaced, count(*) from product_tags, 0", "lazy, count(*) from review, 3",
			"inverse, count(*) from manual, 1", "persisted, count(*) from review, 3",
			"removed, count(*) from review, 1" })
	void pendingChangeIsSavedWithoutAWarning(String kind, String query, String expected) {
		asCaller(true, () -> {
			Product product = product();
			switch (kind) {
				case "attribute" -> product.sold++;
				case "embedded" -> product.size.width++;
				case "element" -> product.boxes.get("small").width++;
				case "collection" -> product.tags.add("sale");
				case "replaced" -> product.tags = new HashSet<>();
				case "lazy" -> product.reviews.add(review(3));
				case "inverse" -> product.manual = new Manual();
				case "persisted" -> this.entities.persist(review(3));
				default -> this.entities.remove(this.entities.find(Review.class, 1));
			}
			this.service.locked(this::nothing);
		});
		assertThat(column("select " + query)).containsExactly(expected);
	}

	@Test
	void pendingChangeIsSavedTogetherWithThatOfAnotherHolder() {
		product().size.width++;
		change("update product set sold = 5");
		this.service.locked(() -> product().sold++);
		assertThat(column("select sold || ' ' || width from product where id = 1")).containsExactly("6 11");
	}

	@Test
	void pendingChangeThatConflictsWithThatOfAnotherHolderIsKeptAndReported() {
		loadedProduct().sold = 2;
		change("update product set sold = 5");
		this.service.locked(this::nothing);
		assertWarned("locked", "its row has changed in the same attribute");
		product().tags.add("sale");
		change("insert into product_tags (product_id, tags) values (1, 'rare')");
		this.service.locked(this::nothing);
		assertWarned("locked", "Product.tags has been changed by another holder, but has a change that has not");
		assertThat(sold()).isEqualTo(2);
		assertThat(column("select tags from product_tags")).containsOnly("new", "sale", "rare");
	}

	@Test
	void flushedChangesDoNotHinderARefresh() {
		asCaller(true, () -> {
			loadedProduct().tags.add("sale");
			Product added = new Product();
			added.id = 3;
			added.tags.add("rare");
			this.entities.persist(added);
			this.entities.remove(this.entities.find(Product.class, 2));
			this.entities.flush();
			change("update review set stars = 5");
			this.service.locked(() -> product().sold = product().reviews.get(0).stars);
		});
		assertThat(sold()).isEqualTo(5);
		assertThat(column("select tags from product_tags")).containsOnly("new", "sale", "rare");
	}

	@Test
	void contextBeyondTheLimitIsReportedOnceForEachMethod() {
		change("insert into review (id, stars) select x, 0 from system_range(3, 1000)");
		this.entities.createQuery("from review", Review.class).getResultList();
		this.service.locked(this::nothing);
		assertThat(statementsOf(() -> this.service.locked(this::nothing))).hasSize(2);
		product();
		assertThat(statementsOf(() -> this.service.locked(this::nothing))).isEmpty();
		this.service.locked(this::nothing);
		assertWarned("locked", "more than 1000 entities");
		this.service.withoutTransaction(this::nothing);
		assertWarned("withoutTransaction", "more than 1000 entities");
	}

	@Test
	void collectionWithPropertyAccessIsReportedIfItHasChanged() {
		change("insert into basket (id) values (1)", "insert into basket_items (basket_id, items) values (1, 'tea')");
		Hibernate.initialize(this.entities.find(Shop.Basket.class, 1).getItems());
		this.service.locked(this::nothing);
		assertThat(this.warnings.messages()).isEmpty();
		change("insert into basket_items (basket_id, items) values (1, 'milk')");
		this.service.locked(this::nothing);
		assertThat(column("select items from basket_items")).containsOnly("tea", "milk");
		assertWarned("locked", "property access");
	}

	@Test
	void changeOfAReplacedCollectionFailsTheCommit() {
		Set<String> former = loadedProduct().tags;
		change("delete from product_tags");
		assertThatExceptionOfType(OptimisticLockingFailureException.class)
			.isThrownBy(() -> this.service.locked(() -> former.add("sale")));
	}

	@Test
	void listWithoutAnOrderIsKeptIfOnlyItsOrderDiffers() {
		List<Review> reviews = loadedProduct().reviews;
		asCaller(true, () -> Collections.reverse(reviews));
		this.service.locked(() -> assertThat(product().reviews).isSameAs(reviews));
	}

	@Test
	void arrayIsReportedIfItHasChanged() {
		change("insert into shelf (id) values (1)");
		this.entities.find(Shelf.class, 1);
		this.service.locked(this::nothing);
		assertThat(this.warnings.messages()).isEmpty();
		change("insert into shelf_labels (shelf_id, labels_order, labels) values (1, 0, 'tea')");
		this.service.locked(this::nothing);
		assertWarned("locked", "is an array");
	}

	@Test
	void callFromAnEntityListenerIsReported() {
		product().onUpdate = () -> this.service.withoutTransaction(this::nothing);
		asCaller(true, () -> product().sold++);
		assertThat(sold()).isOne();
		assertWarned("withoutTransaction", "entity listener");
	}

	@Test
	void contextOfAnotherProviderIsReported() {
		EntityManager other = Mockito.mock(EntityManager.class, (call) -> call.getMethod().getName().equals("isOpen"));
		TransactionSynchronizationManager.bindResource(this, new EntityManagerHolder(other));
		try {
			this.service.locked(this::nothing);
		}
		finally {
			TransactionSynchronizationManager.unbindResource(this);
		}
		assertWarned("locked", "only the persistence contexts of Hibernate");
	}

	@Test
	void emptyContextAndNestedCallCostNoStatement() {
		assertThat(statementsOf(() -> this.service.withoutTransaction(() -> {
			product();
			this.service.locked(() -> this.service.locked(this::nothing));
		}))).hasSize(1);
	}

	@Test
	void refreshCostsOneStatementForEachTypeOfEntityAndOfLoadedCollection() {
		this.entities.createQuery("from product", Product.class)
			.getResultList()
			.forEach((each) -> Hibernate.initialize(each.tags));
		assertThat(statementsOf(() -> this.service.locked(() -> this.service.locked(this::nothing)))).hasSize(2);
	}

	@Test
	void furtherLockRefreshesWhatWasReadUnderTheFirst() {
		this.service.underOtherLock(() -> {
			product();
			change("update product set sold = 5");
			this.service.locked(() -> product().sold++);
		});
		assertThat(sold()).isEqualTo(6);
	}

	@Test
	void whatAFormerHolderCommitsWhileTheTransactionBeginsIsSeen() {
		JpaTransactionManager manager = this.application.getBean(JpaTransactionManager.class);
		manager.addListener(new TransactionExecutionListener() {

			@Override
			public void beforeBegin(TransactionExecution transaction) {
				change("update product set sold = sold + 10");
			}

		});
		product();
		this.service.locked(() -> product().sold++);
		change("update product set sold = sold + 100");
		this.service.withoutTransaction(() -> {
			assertThat(product().sold).isEqualTo(111);
			asCaller(true, () -> product().sold++);
		});
		assertThat(sold()).isEqualTo(122);
	}

	@Test
	void refreshDoesNotWaitAgainForATransactionManagerThatReportsNothing() {
		this.application.getBean(JpaTransactionManager.class).setTransactionExecutionListeners(List.of());
		product();
		this.service.locked(this::nothing);
		change("update product set sold = 5");
		this.service.locked(() -> assertThat(product().sold).isEqualTo(5));
		JpaTransactionManager manager = this.application.getBean(JpaTransactionManager.class);
		manager.setTransactionExecutionListeners(List.of(this.application.getBean(TransactionListeners.class)));
		this.service.locked(this::nothing);
		assertThat(statementsOf(() -> this.service.locked(this::nothing))).hasSize(1);
	}

	@Test
	void changeThatTheMethodMakesBeforeItsTransactionIsNotReported() {
		product();
		this.service.withoutTransaction(() -> {
			product().sold++;
			asCaller(true, this::nothing);
		});
		assertThat(sold()).isOne();
	}

	@Test
	void methodWithItsOwnTransactionLeavesTheRefreshToTheNextMethod() {
		asCaller(true, () -> {
			product();
			assertThat(statementsOf(() -> this.service.inOwnTransaction(() -> change("update product set sold = 5"))))
				.isEmpty();
			this.service.inOwnTransaction(() -> this.service.locked(this::nothing));
			this.service.locked(() -> product().sold++);
			this.service.locked(() -> product().sold++);
		});
		assertThat(sold()).isEqualTo(7);
	}

	@Test
	void snapshotIsReportedOnlyIfTheMethodReadsFromIt() {
		this.transactions.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
		asCaller(true, () -> this.service.inOwnTransaction(this::nothing));
		this.service.withoutTransaction(() -> asCaller(true, () -> this.service.locked(this::nothing)));
		assertThat(this.warnings.messages()).isEmpty();
		asCaller(true, () -> this.service.locked(this::nothing));
		asCaller(true, () -> this.service.locked(this::nothing));
		assertWarned("locked", "Take the lock before the transaction begins");
	}

	@Test
	void snapshotOfAConnectionWithoutAutoCommitIsReported() {
		this.entities.unwrap(Session.class).doWork((connection) -> {
			connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
			connection.setAutoCommit(false);
		});
		product();
		this.service.locked(this::nothing);
		assertWarned("locked", "without auto-commit");
	}

	@ParameterizedTest
	@CsvSource({ "review, false", "review, true", "manual, false", "manual, true" })
	void failedRefreshFailsTheCallAndSavesNothing(String table, boolean inTransaction) {
		Product product = loadedProduct();
		this.service.locked(this::nothing);
		change("alter table " + table + " rename to away");
		try {
			assertThatExceptionOfType(DataAccessException.class)
				.isThrownBy(() -> asCaller(inTransaction, () -> this.service.locked(() -> product.sold++)));
		}
		finally {
			change("alter table away rename to " + table);
		}
		assertThat(product.sold).as("the method has not run").isZero();
		this.service.locked(this::nothing);
		assertThat(sold()).isZero();
		assertThat(column("select tags from product_tags")).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock.refresh-entities=off", "lock.mode=observe" })
	void refreshCanBeSwitchedOff(String property) {
		start(property);
		product();
		assertThat(statementsOf(() -> this.service.locked(this::nothing))).isEmpty();
	}

	@Test
	void ownTransactionIsRefreshedWithinATransactionOfAnotherDatabase() {
		product();
		change("update product set sold = 5");
		new TransactionTemplate(new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
			.executeWithoutResult((status) -> this.service.inOwnTransaction(() -> product().sold++));
		assertThat(sold()).isEqualTo(6);
	}

}
