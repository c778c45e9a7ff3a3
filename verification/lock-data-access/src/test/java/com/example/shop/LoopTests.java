package com.example.shop;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import com.example.shop.model.Cart;
import com.example.shop.model.Line;
import com.example.shop.model.Parcel;
import com.example.shop.model.Shelf;
import com.example.shop.model.Stock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Loops over locked calls, and large persistence contexts, stay correct and cheap. */
class LoopTests extends ShopCase {

	@Test
	void loopOverAHundredLoadedEntitiesSendsAboutTwoHundredStatements() {
		Outcome outcome = assertUnnoticed(() -> stocks(100).forEach((stock) -> locked(stock.id, stock::sell)));
		assertThat(outcome.statements()).isLessThanOrEqualTo(210);
	}

	@ParameterizedTest
	@ValueSource(ints = { 20, 150 })
	void oneEntityOfALongListIsLocked(int length) {
		assertUnnoticed(() -> locked(stocks(length).get(3)::sell));
	}

	@Test
	void oneEntityOfALongListIsRefreshed() {
		assertRefreshed(() -> {
			Stock last = stocks(150).get(149);
			otherHolder("update stock set sold = 5 where id = 150");
			locked(last::sell);
		});
		assertThat(rows("select sold from stock where id = 150")).containsExactly("6");
	}

	@Test
	void loopOverIds() {
		assertUnnoticed(() -> {
			givenStocks(60);
			LongStream.rangeClosed(1, 60).forEach((id) -> locked(id, () -> find(Stock.class, id).sell()));
		});
	}

	@Test
	void loopInOneTransaction() {
		assertUnnoticed(() -> {
			List<Stock> stocks = stocks(20);
			transaction(() -> stocks.forEach((stock) -> locked(stock.id, stock::sell)));
		});
	}

	@Test
	void loopOverAStreamThatDetachesEachEntity() {
		assertUnnoticed(() -> transaction(() -> {
			try (Stream<Stock> stocks = this.entities.createQuery("from Stock", Stock.class).getResultStream()) {
				stocks.forEach((stock) -> {
					locked(stock.id, stock::sell);
					this.entities.flush();
					this.entities.detach(stock);
				});
			}
		}));
	}

	@Test
	void loopOverASetWhoseHashCodesChange() {
		assertUnnoticed(() -> cart().parcels.forEach((parcel) -> locked(parcel.id, () -> parcel.state = "sent")));
	}

	@Test
	void loopOverASetWhoseElementsGotTheirIdsAfterTheyWereAdded() {
		assertUnnoticed(() -> {
			Cart cart = newCart();
			for (String state : List.of("a", "b", "c")) {
				Parcel parcel = new Parcel();
				parcel.state = state;
				parcel.cart = cart;
				cart.parcels.add(parcel);
				parcel.id = 10L + cart.parcels.size();
			}
			transaction(() -> this.entities.persist(cart));
			for (Parcel parcel : cart.parcels) {
				locked(parcel.id, () -> see(stock().sell()));
			}
		});
	}

	@Test
	void loopOverOwnersWhoseCollectionsAreLoadedInBatches() {
		assertUnnoticed(() -> query("from Shelf", Shelf.class)
			.forEach((shelf) -> locked(shelf.id, () -> shelf.counted = shelf.books.size())));
	}

	@Test
	void loopInOneTransactionSeesAChangeBetweenItsCalls() {
		assertRefreshed(() -> transaction(() -> {
			for (Stock stock : query("from Stock order by id", Stock.class)) {
				if (stock.id == 3) {
					otherHolder("update stock set sold = 5 where id = 3");
				}
				locked(stock.id, stock::sell);
			}
		}));
		assertThat(rows("select sold from stock order by id")).containsExactly("1", "1", "6");
	}

	@Test
	void loopOverACollectionOutlastsAnAdditionOfAnotherHolder() {
		Outcome outcome = run(true, () -> {
			for (Line line : cartWithLoadedLines().lines) {
				if (line.id == 2) {
					otherHolder(INSERT_LINE);
				}
				locked(line.id, () -> line.amount++);
			}
		});
		assertThat(outcome.failure()).isNull();
		assertThat(rows("select amount from line order by id")).containsExactly("11", "11", "11", "10");
	}

	@Test
	void callWhoseKeysTheTransactionHoldsOnlyInPartIsRefreshed() {
		assertRefreshed(() -> transaction(() -> {
			query("from Stock", Stock.class);
			sellBoth(1, 2);
			otherHolder("update stock set sold = 5 where id = 3");
			sellBoth(1, 3);
		}));
		assertThat(rows("select sold from stock order by id")).containsExactly("2", "1", "6");
	}

	private void sellBoth(long first, long second) {
		List<Long> ids = List.of(first, second);
		this.shop.callLocked(Call.TRANSACTION, ids, () -> ids.forEach((id) -> find(Stock.class, id).sell()));
	}

	private List<Stock> stocks(int count) {
		givenStocks(count);
		return query("from Stock order by id", Stock.class);
	}

	private void givenStocks(int count) {
		given(IntStream.rangeClosed(4, count)
			.mapToObj((id) -> "(" + id + ", 0)")
			.collect(Collectors.joining(", ", "insert into stock (id, sold) values ", "")));
	}

}
