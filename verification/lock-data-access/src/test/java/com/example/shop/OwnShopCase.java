package com.example.shop;

import java.util.List;

import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/**
 * The base of tests that need a shop of their own, with tables from a script. Each run
 * begins with the same rows.
 */
@TestInstance(Lifecycle.PER_CLASS)
abstract class OwnShopCase extends ShopCase {

	/** Creates the tables, and leaves their rows to {@link #firstRows()}. */
	OwnShopCase(Shop shop, String... tables) {
		super(shop);
		given(tables);
	}

	/** Takes a shop that has its tables already. */
	OwnShopCase(Shop shop) {
		super(shop);
	}

	/** Starts a shop on an empty database of PostgreSQL. */
	static Shop onPostgres(Class<?>... entities) {
		return Shop.of(List.of(entities), PostgresDatabase.create().url(), "spring.jpa.hibernate.ddl-auto=none");
	}

	@AfterAll
	void stop() {
		this.shop.close();
	}

	/** Returns the statements that restore the first rows. */
	abstract String firstRows();

	/** Returns a query for the rows that are compared with those of another run. */
	abstract String allRows();

	@Override
	Outcome run(boolean locking, Runnable program) {
		given(firstRows().split(";"));
		Outcome outcome = this.shop.run(List.of(), locking, () -> this.shop.inRequest(program));
		return new Outcome(rows(allRows()), outcome.seen(), outcome.failure(), outcome.warnings(),
				outcome.statements());
	}

}
