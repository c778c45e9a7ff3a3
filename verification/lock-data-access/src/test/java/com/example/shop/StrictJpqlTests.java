package com.example.shop;

import java.util.List;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.OneToOne;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** With strict JPQL, a lock cannot select columns, and compares copies instead. */
@Tag("gate")
class StrictJpqlTests {

	@Test
	void entityWhoseIdIsAnAssociationIsRefreshedWithoutAWarning() {
		try (Shop shop = Shop.of(List.of(Owner.class, Purse.class), Shop.createDatabase(),
				"spring.jpa.properties.hibernate.jpa.compliance.query=true")) {
			shop.jdbc()
				.batchUpdate("insert into owner (id, visits) values (1, 0)",
						"insert into purse (owner_id, coins) values (1, 0)");
			Outcome outcome = shop.run(List.of(), true, () -> shop.inRequest(() -> {
				Purse purse = shop.entities().find(Purse.class, 1L);
				purse.note = "not flushed";
				shop.jdbc().batchUpdate("update owner set visits = 5", "update purse set coins = 5");
				shop.callLocked(Call.TRANSACTION, List.of(1L), () -> {
					shop.see(++purse.coins);
					shop.see(++purse.owner.visits);
					shop.see(purse.note);
				});
			}));
			assertThat(outcome.failure()).isNull();
			assertThat(outcome.seen()).containsExactly("6", "6", "not flushed");
			assertThat(outcome.warnings()).isEmpty();
		}
	}

	@Entity(name = "Owner")
	static class Owner {

		@Id
		long id;

		int visits;

	}

	@Entity(name = "Purse")
	static class Purse {

		@Id
		@OneToOne
		Owner owner;

		int coins;

		String note;

	}

}
