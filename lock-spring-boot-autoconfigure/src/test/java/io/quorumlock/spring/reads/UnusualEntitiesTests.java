package io.quorumlock.spring.reads;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.spring.reads.Shop.Product;
import io.quorumlock.spring.reads.Shop.Review;
import io.quorumlock.spring.reads.Shop.Supplier;
import jakarta.persistence.LockModeType;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.OptimisticLockingFailureException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Tests the entities and collections for which a plain reload would do harm. */
@Tag("gate")
class UnusualEntitiesTests extends OpenView {

	private static final Instant FINER_THAN_ITS_COLUMN = Instant.ofEpochSecond(1, 123_456_789);

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void entityWithoutATableIsReportedAndTheOthersAreRefreshed(boolean inTransaction) {
		asCaller(inTransaction, () -> {
			this.entities.createNativeQuery("select 1 as id", Shop.Total.class).getResultList();
			product();
			change("update product set sold = 5");
			this.service.locked(() -> product().sold++);
		});
		assertThat(sold()).isEqualTo(6);
		assertThat(statementsOf(() -> this.service.locked(this::nothing))).satisfiesExactly(
				(trial) -> assertThat(trial).contains("from total"),
				(reload) -> assertThat(reload).contains("from product"));
		assertWarned("locked", "Total cannot be read by its ID");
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
		assertWarned("locked", "Review cannot be read");
		this.service.locked(() -> assertThat(review.stars).isEqualTo(5));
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
	void removalOfElementsThatTheCallerHadNotFetchedIsReported() {
		Product product = this.entities
			.createQuery("from product p join fetch p.reviews r where r.stars = 1", Product.class)
			.getSingleResult();
		this.service.locked(() -> product.reviews.clear());
		assertWarned("locked", "Product.reviews that its caller had not loaded");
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

	@ParameterizedTest
	@ValueSource(strings = { "nothing", "change", "flush", "lock" })
	void changeOfAnInverseCollectionIsReportedUnlessTheVersionIsChecked(String protection) {
		Supplier supplier = this.entities.find(Supplier.class, 1);
		Hibernate.initialize(supplier.products);
		this.service.locked(() -> {
			supplier.products.remove(0).supplier = null;
			if (protection.equals("lock")) {
				this.entities.lock(supplier, LockModeType.OPTIMISTIC_FORCE_INCREMENT);
			}
			else if (!protection.equals("nothing")) {
				supplier.debt++;
			}
			if (protection.equals("flush")) {
				this.entities.flush();
			}
		});
		if (column("select version from supplier").contains("0")) {
			assertThat(protection).isEqualTo("nothing");
			assertWarned("locked", "Supplier.products, a mappedBy collection");
		}
	}

	@Test
	void loopOverEntitiesIsReportedAndStillRefreshed() {
		change("insert into review (id, stars) select x, 0 from system_range(3, 100)");
		this.entities.createQuery("from review", Review.class).getResultList();
		IntStream.range(0, 10).forEach((call) -> this.service.locked(this::nothing));
		assertThat(this.warnings.messages()).isEmpty();
		assertThat(statementsOf(() -> this.service.locked(this::nothing))).hasSize(100);
		assertWarned("locked", "is slow");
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
