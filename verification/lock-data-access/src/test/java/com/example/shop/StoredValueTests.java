package com.example.shop;

import java.util.ArrayList;
import java.util.function.Consumer;

import com.example.shop.model.Coupon;
import com.example.shop.model.Device;
import com.example.shop.model.Invoice;
import com.example.shop.model.Options;
import org.junit.jupiter.api.Test;

/**
 * A row can hold another value than the one that the request has written to it. A lock
 * must not mistake that for the work of another holder.
 */
class StoredValueTests extends ShopCase {

	@Test
	void defaultOfAColumn() {
		assertUnnoticed(() -> {
			Invoice invoice = saveInvoice((each) -> each.state = null);
			locked(() -> see(invoice.state));
		});
	}

	@Test
	void formulaOverAColumnThatTheRequestHasChanged() {
		assertUnnoticed(() -> {
			Invoice invoice = find(Invoice.class, 1);
			transaction(() -> invoice.net = 5);
			locked(() -> see(invoice.gross));
		});
	}

	@Test
	void valueThatTheStatementTransforms() {
		assertUnnoticed(() -> {
			Invoice invoice = saveInvoice((each) -> each.code = "a");
			locked(() -> see(invoice.code));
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
