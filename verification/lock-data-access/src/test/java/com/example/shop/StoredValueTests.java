package com.example.shop;

import java.util.ArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

import com.example.shop.model.Coupon;
import com.example.shop.model.Device;
import com.example.shop.model.Invoice;
import com.example.shop.model.Options;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A row can hold another value than the one that the request has written to it. A lock
 * must not mistake that for the work of another holder where the column explains it.
 */
class StoredValueTests extends ShopCase {

	@Test
	void defaultOfAColumn() {
		assertComputed("null", "draft", () -> {
			Invoice invoice = saveInvoice((each) -> each.state = null);
			return () -> invoice.state;
		});
	}

	@Test
	void formulaOverAColumnThatTheRequestHasChanged() {
		assertComputed("2", "10", () -> {
			Invoice invoice = find(Invoice.class, 1);
			transaction(() -> invoice.net = 5);
			return () -> invoice.gross;
		});
	}

	@Test
	void valueThatTheStatementTransforms() {
		assertComputed("a", "A", () -> {
			Invoice invoice = saveInvoice((each) -> each.code = "a");
			return () -> invoice.code;
		});
	}

	@Test
	void doubleThatADecimalColumnRounds() {
		assertUnnoticed(() -> {
			Invoice invoice = saveInvoice((each) -> each.discount = 11.8881);
			locked(() -> see(invoice.discount));
		});
	}

	@Test
	void nullThatAConverterReadsAsAnEmptyList() {
		assertUnnoticed(() -> {
			Invoice invoice = saveInvoice((each) -> each.words = null);
			locked(() -> see(invoice.words));
		});
	}

	@Test
	void jsonObjectWithoutAnEqualsMethod() {
		assertUnnoticed(() -> {
			this.shop.elsewhere(() -> transaction(() -> find(Device.class, 1).options = new Options()));
			Options options = find(Device.class, 1).options;
			locked(() -> options.level++);
		});
	}

	@Test
	void idThatItsColumnPads() {
		assertUnnoticed(() -> {
			Coupon coupon = this.entities.find(Coupon.class, "a");
			locked(() -> coupon.uses++);
		});
	}

	/**
	 * What the database computes is written past the persistence context, so the method
	 * may see it. It cannot be told from a write of another holder, which must not be
	 * missed.
	 */
	private void assertComputed(String held, String stored, Supplier<Supplier<Object>> request) {
		Outcome outcome = run(true, () -> {
			Supplier<Object> value = request.get();
			locked(() -> assertThat(String.valueOf(value.get())).isIn(held, stored));
		});
		assertThat(outcome.failure()).isNull();
		assertThat(outcome.warnings()).isEmpty();
	}

	/** Saves an invoice whose row equals it, except for what the given change causes. */
	private Invoice saveInvoice(Consumer<Invoice> change) {
		Invoice invoice = new Invoice();
		invoice.id = 2;
		invoice.gross = 0;
		invoice.state = "sent";
		invoice.words = new ArrayList<>();
		change.accept(invoice);
		transaction(() -> this.entities.persist(invoice));
		return invoice;
	}

}
