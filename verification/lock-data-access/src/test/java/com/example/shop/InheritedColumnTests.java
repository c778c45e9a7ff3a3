package com.example.shop;

import java.math.BigDecimal;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A lock finds the type of a column whose class has no table of its own. */
@Tag("gate")
class InheritedColumnTests {

	@Test
	void columnsOfAnAbstractClassExplainWhatTheyHaveChanged() {
		try (Shop shop = Shop.of(List.of(Charge.class, Toll.class), Shop.createDatabase())) {
			Toll toll = new Toll();
			toll.amount = new BigDecimal("10.028");
			toll.due = Calendar.getInstance(TimeZone.getTimeZone("Pacific/Chatham"));
			Outcome outcome = shop.run(List.of(), true, () -> shop.inRequest(() -> {
				shop.call(Call.TRANSACTION, () -> shop.entities().persist(toll));
				shop.callLocked(Call.TRANSACTION, List.of(1L), () -> {
					shop.see(toll.amount);
					shop.see(toll.due.getTimeZone().getID());
				});
			}));
			assertThat(outcome.seen()).containsExactly("10.028", "Pacific/Chatham");
		}
	}

	@Entity(name = "Charge")
	@Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
	abstract static class Charge {

		@Id
		long id;

		BigDecimal amount;

		Calendar due;

	}

	@Entity(name = "Toll")
	static class Toll extends Charge {

	}

}
