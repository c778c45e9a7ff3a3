package com.example.shop;

import com.example.shop.model.Cart;
import com.example.shop.model.Line;
import com.example.shop.model.Stock;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a request has written past its persistence context looks like the work of another
 * holder. A lock may make it visible, but must do no more than that.
 */
class WritesPastTheContextTests extends ShopCase {

	@Test
	void insertWithJdbc() {
		assertLines(3, 4, () -> transaction(() -> this.shop.jdbc().update(INSERT_LINE)));
	}

	@Test
	void bulkDelete() {
		assertLines(3, 2,
				() -> transaction(() -> this.entities.createQuery("delete from Line where id = 1").executeUpdate()));
	}

	@Test
	void childThatWasSavedAndDetached() {
		assertLines(3, 4, () -> {
			Line line = new Line(4, cart());
			transaction(() -> this.entities.persist(line));
			this.entities.detach(line);
		});
	}

	@Test
	void childThatWasSavedInANewTransaction() {
		assertLines(3, 4, () -> transaction(() -> this.shop.call(Call.NEW_TRANSACTION,
				() -> this.entities.persist(new Line(4, this.entities.getReference(Cart.class, 1L))))));
	}

	@Test
	void bulkUpdate() {
		Outcome outcome = run(true, () -> {
			Stock stock = stock();
			transaction(() -> this.entities.createQuery("update Stock set sold = 5").executeUpdate());
			locked(stock::sell);
		});
		assertThat(outcome.failure()).isNull();
		assertThat(outcome.warnings()).isEmpty();
		assertThat(rows("select sold from stock where id = 1")).singleElement().isIn("1", "6");
	}

	private void assertLines(int loaded, int stored, Runnable write) {
		Outcome outcome = run(true, () -> {
			Cart cart = cartWithLoadedLines();
			write.run();
			locked(() -> cart.total = cart.lines.size());
		});
		assertThat(outcome.failure()).isNull();
		assertThat(outcome.warnings()).isEmpty();
		assertThat(rows("select total from cart where id = 1")).singleElement().isIn("" + loaded, "" + stored);
		assertThat(rows("select id from line")).hasSize(stored);
	}

}
