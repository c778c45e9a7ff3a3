package io.quorumlock.verification.jpa;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.quorumlock.verification.jpa.Shop.Product;
import io.quorumlock.verification.jpa.Shop.Review;
import io.quorumlock.verification.jpa.Shop.Supplier;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.DataAccessException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.transaction.UnexpectedRollbackException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Tests the entities and collections for which a plain reload would do harm. */
@Tag("gate")
class UnusualEntitiesTests extends OpenView {

	private static final Instant FINER_THAN_ITS_COLUMN = Instant.ofEpochSecond(1, 123_456_789);

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void entityWithoutATableIsSkippedAndTheOthersAreRefreshed(boolean inTransaction) {
		asCaller(inTransaction, () -> {
			this.entities.createNativeQuery("select 1 as id", Shop.Total.class).getResultList();
			product();
			change("update product set sold = 5");
			this.service.locked(() -> product().sold++);
		});
		assertThat(sold()).isEqualTo(6);
		// Hibernate would log a failure for each further statement about the total
		assertThat(statementsOf(() -> this.service.locked(this::nothing))).singleElement()
			.asString()
			.contains("from product");
	}

	@Test
	void tableThatWasMissingOnceIsRefreshedLater() {
		Review review = this.entities.find(Review.class, 1);
		change("update review set stars = 5", "alter table review rename to away");
		try {
			this.service.locked(this::nothing);
		}
		finally {
			change("alter table away rename to review");
		}
		this.service.locked(() -> assertThat(review.stars).isEqualTo(5));
	}

	@Test
	void changeOfAnEntityThatCouldNotBeComparedIsReported() {
		Review review = this.entities.find(Review.class, 1);
		change("alter table review rename to away");
		this.service.locked(() -> {
			change("alter table away rename to review");
			review.stars++;
		});
		assertWarned("locked", "Review, which cannot be read by its ID");
	}

	@Test
	void transactionCannotCommitAfterADeadlockInItsRefresh() {
		this.entities.find(Review.class, 1);
		// Only the first statement fails
		change("alter table review rename to away", "create sequence attempt",
				"create view review as select * from away "
						+ "where case when nextval('attempt') = 1 then signal('40001', 'Deadlock ' || id) end is null");
		try {
			assertThatExceptionOfType(UnexpectedRollbackException.class).isThrownBy(() -> asCaller(true, () -> {
				assertThatExceptionOfType(DataAccessException.class)
					.isThrownBy(() -> this.service.locked(this::nothing));
				product().sold++;
			}));
		}
		finally {
			change("drop view review", "drop sequence attempt", "alter table away rename to review");
		}
		assertThat(sold()).isZero();
	}

	@Test
	void timeThatTheDatabaseHasRoundedIsNoChange() {
		List<Shop.Size> sizes = List.of(product().size, product().boxes.get("small"));
		asCaller(true, () -> sizes.forEach((size) -> size.measuredAt = FINER_THAN_ITS_COLUMN));
		assertThat(statementsOf(() -> this.service.locked(this::nothing))).allMatch((sql) -> sql.startsWith("select"));
		this.service.locked(() -> sizes.forEach((size) -> size.width++));
		assertThat(column("select width from product where id = 1")).containsExactly("11");
		assertThat(column("select width from product_boxes")).containsExactly("12");
	}

	@Test
	void methodCanRetryAfterAChangeOfAReplacedObject() {
		Shop.Size former = product().size;
		change("update product set width = 20");
		this.service.withoutTransaction(() -> {
			former.width++;
			this.transactions.setReadOnly(true);
			asCaller(true, this::nothing);
			this.transactions.setReadOnly(false);
			assertThatExceptionOfType(OptimisticLockingFailureException.class)
				.isThrownBy(() -> asCaller(true, this::nothing));
			asCaller(true, () -> product().size.width++);
		});
		assertThat(column("select width from product where id = 1")).containsExactly("21");
	}

	@ParameterizedTest
	@CsvSource({ "reverse, false", "persist, false", "add, true", "remove, true" })
	void changeOfAReplacedInverseCollectionFailsOnlyIfItWouldBeLost(String kind, boolean fails) {
		List<Review> former = loadedProduct().reviews;
		change("insert into review (id, stars, product_id) values (3, 3, 1)");
		Throwable failure = catchThrowable(() -> this.service.locked(() -> {
			switch (kind) {
				case "reverse" -> Collections.reverse(former);
				case "persist" -> former.add(this.entities.merge(review(4)));
				case "add" -> former.add(review(4));
				default -> former.remove(0);
			}
		}));
		assertThat(failure).matches(fails ? OptimisticLockingFailureException.class::isInstance : Objects::isNull);
	}

	@Test
	void immutableEntityIsLeftAlone() {
		this.entities.createNativeQuery("select 1 as id", Shop.FixedTotal.class).getResultList();
		assertThat(statementsOf(() -> this.service.locked(this::nothing))).isEmpty();
	}

	@Test
	void rowThatTheCallerHasHiddenCanBeRestored() {
		Product product = loadedProduct();
		product.soldAt = FINER_THAN_ITS_COLUMN;
		asCaller(true, () -> product.sold = -1);
		this.service.locked(() -> this.entities.merge(product).sold = 3);
		assertThat(sold()).isEqualTo(3);
	}

	@Test
	void fetchedCollectionOfARowThatTheCallerHasHiddenIsNotReported() {
		Product product = this.entities.createQuery("from product p join fetch p.reviews", Product.class)
			.getSingleResult();
		asCaller(true, () -> product.sold = -1);
		this.service.locked(() -> assertThat(product.reviews).hasSize(2));
	}

	@Test
	void rowThatTheCallerHasWrittenAndAnotherHolderHasHiddenIsNotFound() {
		asCaller(true, () -> product().sold = 1);
		change("update product set sold = -1");
		this.service.locked(() -> assertThat(product()).isNull());
	}

	@Test
	void rowThatTheCallerHasHiddenIsLookedUpOnlyOnce() {
		asCaller(true, () -> product().sold = -1);
		assertThat(statementsOf(() -> this.service.locked(this::nothing))).hasSize(2);
		assertThat(statementsOf(() -> this.service.locked(this::nothing))).hasSize(1);
	}

	@Test
	void changeOfARowThatWasHiddenWhenItWasReadIsReported() {
		change("update product set sold = -1");
		Product product = (Product) this.entities.createNativeQuery("select * from product where id = 1", Product.class)
			.getSingleResult();
		this.service.locked(this::nothing);
		assertThat(this.warnings.messages()).isEmpty();
		this.service.locked(() -> product.size.width++);
		assertWarned("locked", "a restriction hides the row");
	}

	@Test
	void changeOfAReadOnlyEntityIsKeptAndReported() {
		Product product = product();
		this.entities.unwrap(Session.class).setReadOnly(product, true);
		product.sold = 5;
		product.size.width = 6;
		this.service.locked(() -> assertThat(List.of(product.sold, product.size.width)).containsExactly(5, 6));
		assertWarned("locked", "differs from its row");
	}

	@ParameterizedTest
	@ValueSource(strings = { "product", "product_boxes" })
	void changeOfAReplacedEmbeddedObjectFailsTheCommit(String table) {
		Shop.Size former = table.equals("product") ? product().size : product().boxes.get("small");
		change("update " + table + " set width = 20");
		assertThatExceptionOfType(OptimisticLockingFailureException.class)
			.isThrownBy(() -> this.service.locked(() -> former.width++))
			.withMessageContaining("Read it again in the locked method");
	}

	@Test
	void elementsThatTheCallerHasNotFetchedAreReportedAndStay() {
		Product product = this.entities
			.createQuery("from product p join fetch p.reviews r where r.stars = 1", Product.class)
			.getSingleResult();
		this.service.locked(() -> product.reviews.clear());
		assertWarned("locked", "Product.reviews differs from its rows");
		assertThat(column("select id from review")).containsExactly("2");
	}

	@Test
	void collectionThatHasGrownCanBeChangedWithoutAWarning() {
		loadedProduct();
		change("insert into product_tags (product_id, tags) values (1, 'rare')");
		this.service.locked(() -> {
			product().tags.remove("new");
			product().tags.add("sale");
		});
		assertThat(column("select tags from product_tags")).containsOnly("rare", "sale");
	}

	@Test
	void inverseCollectionIsRefreshedAlthoughItsOwnerHasAVersion() {
		Supplier supplier = this.entities.find(Supplier.class, 1);
		Hibernate.initialize(supplier.products);
		change("update product set supplier_id = 1");
		this.service.locked(() -> assertThat(supplier.products).hasSize(2));
		assertThat(column("select version from supplier")).containsExactly("0");
	}

	@Test
	void largeCollectionOfAVersionedOwnerIsNotComparedButReportedIfItIsChanged() {
		change("insert into note (id, version, supplier_id) select x, 0, 1 from system_range(1, 1001)");
		Supplier supplier = this.entities.find(Supplier.class, 1);
		Hibernate.initialize(supplier.notes);
		assertThat(statementsOf(() -> this.service.locked(this::nothing))).isEmpty();
		assertThat(this.warnings.messages()).isEmpty();
		this.service.locked(() -> supplier.notes.remove(0));
		assertWarned("locked", "it changes " + Supplier.class.getName() + ".notes");
	}

	@Test
	void orderFollowsElementsThatHaveAVersion() {
		change("insert into note (id, version, supplier_id, place) values (1, 0, 1, 1), (2, 0, 1, 2)");
		Supplier supplier = this.entities.find(Supplier.class, 1);
		Hibernate.initialize(supplier.notes);
		change("update note set place = 3, version = 1 where id = 1");
		this.service.locked(() -> assertThat(supplier.notes).extracting((note) -> note.id).containsExactly(2, 1));
	}

	@Test
	void setFindsElementsWhoseHashCodesHaveChanged() {
		Shop.Chart chart = chart();
		change("update song set place = place + 5");
		this.service.locked(() -> chart.songs.remove(this.entities.find(Shop.Song.class, 1)));
		assertThat(column("select id from song where chart_id = 1")).containsExactly("2");
	}

	@Test
	void orderedSetHasTheCurrentOrder() {
		Shop.Chart chart = chart();
		change("update song set place = 3 where id = 1");
		this.service.locked(() -> assertThat(chart.songs).extracting((song) -> song.id).containsExactly(2, 1));
	}

	@Test
	void embeddedElementsWithoutAnOrderAreKeptIfOnlyTheirOrderDiffers() {
		Shop.Chart chart = chart();
		List<Shop.Size> posters = chart.posters;
		change("update chart_posters set width = 3 - width");
		this.service.locked(() -> assertThat(chart.posters).isSameAs(posters));
	}

	private Shop.Chart chart() {
		change("insert into chart (id) values (1)",
				"insert into song (id, place, chart_id) values (1, 1, 1), (2, 2, 1)",
				"insert into chart_posters (chart_id, width) values (1, 1), (1, 2)");
		Shop.Chart chart = this.entities.find(Shop.Chart.class, 1);
		Stream.of(chart.songs, chart.posters).forEach(Hibernate::initialize);
		return chart;
	}

}
