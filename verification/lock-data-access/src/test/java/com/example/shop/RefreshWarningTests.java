package com.example.shop;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.example.shop.model.Book;
import com.example.shop.model.Stock;
import io.quorumlock.LeaseRequest;
import io.quorumlock.template.LockTemplate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The refresh says what it has changed, and when it has become expensive. */
class RefreshWarningTests extends ShopCase {

	@Test
	void warningNamesTheAttributesAndTheRemediesButNoData() {
		assertRefreshed(() -> {
			query("from Stock", Stock.class);
			otherHolder(SELL_FIVE, "update stock set name = 'p1anted' where id = 2");
			locked(4711, () -> see(stock().sold));
		});
		assertThat(this.shop.changeWarnings()).singleElement()
			.asString()
			.contains(Stock.class.getName(), "(attribute 'name', attribute 'sold')", "expected if another holder",
					"Take the lock before", "'lock.locks.shop.refresh-entities' to true", "to false")
			.doesNotContain("rice")
			.doesNotContainPattern("\\d");
	}

	@Test
	void eachLockNameWarnsOnceWhateverItsKeys() {
		run(true, () -> {
			stock();
			for (int key = 0; key < 4; key++) {
				otherHolder("update stock set sold = sold + 1");
				lock("name-" + key % 2, key, this::stock);
			}
		});
		assertThat(this.shop.changeWarnings()).hasSize(2);
	}

	@Test
	void bulkDeleteWarnsOfTheCollectionAndOfItsElements() {
		assertRefreshed(() -> {
			deleteLoadedLines();
			locked(() -> see(cart().lines.size()));
		});
		assertThat(this.shop.changeWarnings()).satisfiesExactly(
				(warning) -> assertThat(warning).contains("model.Cart", "attribute 'lines'"),
				(warning) -> assertThat(warning).contains("model.Line", "its row is gone"));
	}

	@Test
	void takingTheLockFirstKeepsTheResultAndEndsTheWarning() {
		assertUnnoticed(() -> locked(() -> {
			deleteLoadedLines();
			see(cart().lines.size());
		}));
	}

	@ParameterizedTest
	@CsvSource({ "shop, 500, 200, 1", "shop, 5000, 100, 1", "shop, 400, 110, 0", "shop, 5000, 20, 0",
			"unrefreshed, 500, 110, 0" })
	void onlyManyRefreshesOfALargeContextAreCostly(String name, int books, int calls, int warnings) {
		Outcome outcome = run(true, () -> {
			givenBooks(books);
			query("from Book", Book.class).subList(0, calls).forEach((book) -> lock(name, book.id, () -> see(book.id)));
		});
		assertThat(outcome.seen()).hasSize(calls);
		assertThat(outcome.warnings()).hasSize(warnings).allMatch((warning) -> warning.contains("Loop over IDs"));
	}

	@Test
	void loopOverIdsThatClearsTheContextIsNotCostly() {
		assertUnnoticed(() -> {
			givenBooks(610);
			List<Long> ids = query("select id from Book", Long.class);
			ids.forEach((id) -> locked(id, () -> {
				find(Book.class, id).loans++;
				this.entities.flush();
				this.entities.clear();
			}));
		});
	}

	private void deleteLoadedLines() {
		cartWithLoadedLines();
		transaction(() -> this.entities.createQuery("delete from Line").executeUpdate());
	}

	private void givenBooks(int count) {
		given(IntStream.rangeClosed(4, count)
			.mapToObj((id) -> "(" + id + ", 0, 0)")
			.collect(Collectors.joining(", ", "insert into book (id, version, loans) values ", "")));
	}

	private void lock(String name, long key, Runnable work) {
		this.shop.bean(LockTemplate.class).run(LeaseRequest.of(name, String.valueOf(key)), work);
	}

}
