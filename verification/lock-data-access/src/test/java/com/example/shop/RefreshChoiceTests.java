package com.example.shop;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import com.example.shop.model.Stock;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.template.LockTemplate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** The application confirms the refresh or switches it off, for one lock or for all. */
class RefreshChoiceTests {

	@ParameterizedTest
	@CsvSource({ "'', yes, 5", "'', off, 0", "on, '', 5", "0, '', 0", "false, 1, 5", "true, no, 0" })
	void choiceEndsTheWarningAndThatOfTheLockWins(String global, String own, String expected) {
		try (Shop shop = start(Map.of(), "lock.refresh-entities=" + global, "lock.locks.shop.wait-time=1m",
				"lock.locks.shop.refresh-entities=" + own)) {
			for (Call call : Call.values()) {
				assertSeenQuietly(shop, expected, (work) -> shop.callLocked(call, List.of(1L), work));
			}
			assertSeenQuietly(shop, expected, (work) -> lock(shop, "shop", work));
			assertSeenQuietly(shop, expected, (work) -> shop.call(Call.TRANSACTION, () -> lock(shop, "shop", work)));
			assertSeenQuietly(shop, expected, (work) -> assertThatNoException()
				.isThrownBy(() -> shop.bean(LockManager.class).execute(LeaseRequest.of("shop"), (lease) -> {
					work.run();
					return true;
				})));
		}
	}

	@Test
	void namesWithSeparatorsCanBeSetInBracketsAndInTheEnvironment() {
		try (Shop shop = start(Map.of("LOCK_LOCKS_DAILYSALE_REFRESHENTITIES", "off"),
				"lock.locks[stock.count].refresh-entities=true")) {
			assertSeenQuietly(shop, "0", (work) -> lock(shop, "daily-sale", work));
			assertSeenQuietly(shop, "5", (work) -> lock(shop, "stock.count", work));
			race(shop, (work) -> lock(shop, "stock.order", work));
			assertThat(shop.changeWarnings()).singleElement()
				.asString()
				.contains("'lock.locks[stock.order].refresh-entities'");
		}
	}

	@Test
	void eachOfTwoNestedLocksFollowsItsOwnChoice() {
		try (Shop shop = start(Map.of(), "lock.refresh-entities=false", "lock.locks.shop.refresh-entities=true")) {
			assertSeenQuietly(shop, "5", (work) -> lock(shop, "outer", () -> lock(shop, "shop", work)));
			assertSeenQuietly(shop, "5", (work) -> lock(shop, "shop", () -> {
				sell(shop, 6);
				lock(shop, "other", work);
			}));
			// The outer lock still gets its refresh behind the fence
			assertSeenQuietly(shop, "6", (work) -> lock(shop, "shop", () -> {
				sell(shop, 6);
				lock(shop, "other", () -> shop.call(Call.TRANSACTION, work));
			}));
			// So does a lock that the transaction keeps
			assertSeenQuietly(shop, "5", (work) -> shop.call(Call.TRANSACTION, () -> {
				shop.callLocked(Call.NEW_TRANSACTION, List.of(1L), () -> {
				});
				lock(shop, "other", () -> shop.callLocked(Call.TRANSACTION, List.of(1L), work));
			}));
		}
	}

	private static Shop start(Map<String, Object> variables, String... properties) {
		return new Shop((context) -> {
			context.getEnvironment()
				.getPropertySources()
				.addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables));
			TestPropertyValues
				.of("spring.datasource.url=" + Shop.createDatabase(),
						"spring.jpa.properties.hibernate.cache.use_second_level_cache=false")
				.applyTo(context);
			context.registerBean(PersistenceManagedTypes.class,
					() -> PersistenceManagedTypes.of(Stock.class.getName()));
		}, properties);
	}

	private static void assertSeenQuietly(Shop shop, String expected, Consumer<Runnable> locking) {
		Outcome outcome = race(shop, locking);
		assertThat(outcome.failure()).isNull();
		assertThat(outcome.seen()).containsExactly(expected);
		assertThat(outcome.warnings()).isEmpty();
		assertThat(shop.changeWarnings()).isEmpty();
	}

	private static Outcome race(Shop shop, Consumer<Runnable> locking) {
		shop.jdbc().batchUpdate("delete from stock", "insert into stock (id, sold) values (1, 0)");
		return shop.run(List.of(), true, () -> shop.inRequest(() -> {
			Stock stock = shop.entities().find(Stock.class, 1L);
			sell(shop, 5);
			locking.accept(() -> shop.see(stock.sold));
		}));
	}

	private static void sell(Shop shop, int sold) {
		shop.elsewhere(() -> shop.jdbc().update("update stock set sold = ?", sold));
	}

	private static void lock(Shop shop, String name, Runnable work) {
		shop.bean(LockTemplate.class).run(LeaseRequest.of(name), work);
	}

}
