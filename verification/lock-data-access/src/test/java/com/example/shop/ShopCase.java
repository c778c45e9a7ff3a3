package com.example.shop;

import java.util.List;
import java.util.stream.Collectors;

import com.example.shop.model.Cart;
import com.example.shop.model.Course;
import com.example.shop.model.Stock;
import jakarta.persistence.EntityManager;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.junit.jupiter.api.Tag;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The base of tests that run one program in the persistence context of a web request,
 * first without its locks and then with them. {@link Topic} has the rows that a program
 * starts from.
 */
@Tag("gate")
abstract class ShopCase {

	static final String INSERT_LINE = "insert into line (id, amount, state, cart_id) values (4, 10, 'open', 1)";

	static final String SELL_FIVE = "update stock set sold = 5 where id = 1";

	final Shop shop;

	final EntityManager entities;

	ShopCase() {
		this(Shop.shared());
	}

	ShopCase(Shop shop) {
		this.shop = shop;
		this.entities = shop.entities();
	}

	/**
	 * Asserts that the locks change nothing, cause no warning and cost few statements.
	 */
	Outcome assertUnnoticed(Runnable program) {
		Outcome outcome = assertSameData(program);
		assertThat(outcome.warnings()).isEmpty();
		assertThat(this.shop.changeWarnings()).isEmpty();
		return outcome;
	}

	/** Asserts the same, except for a value that the database has computed. */
	Outcome assertOnlyTakesOver(String attribute, Runnable program) {
		Outcome outcome = assertSameData(program);
		assertThat(outcome.warnings()).isEmpty();
		assertThat(this.shop.changeWarnings()).singleElement().asString().contains("(attribute '" + attribute + "')");
		return outcome;
	}

	/** Asserts the same, but accepts one warning that names the given collection. */
	void assertAtMostWarnedOf(String collection, Runnable program) {
		assertThat(assertSameData(program).warnings()).hasSizeLessThan(2)
			.allMatch((warning) -> warning.contains(collection));
	}

	/**
	 * Asserts that the locks change nothing, but cause a warning that names the
	 * collection.
	 */
	void assertWarnedOf(String collection, Runnable program) {
		assertThat(assertSameData(program).warnings()).singleElement().asString().contains(collection);
	}

	/**
	 * Asserts that the locks make a difference in a race and say so, without an exception
	 * or any other warning.
	 * @return the values that the program has seen
	 */
	List<String> assertRefreshed(Runnable program) {
		List<String> seen = assertExchanged(program);
		assertThat(this.shop.changeWarnings()).isNotEmpty();
		return seen;
	}

	/** Asserts the same for a LOB, which is not compared and so needs no warning. */
	List<String> assertExchanged(Runnable program) {
		Outcome without = run(false, program);
		Outcome with = run(true, program);
		assertThat(with.failure()).isNull();
		assertThat(with.warnings()).isEmpty();
		assertThat(with.differencesFrom(without)).as("what the lock has changed").isNotEmpty();
		return with.seen();
	}

	/** Asserts that a race either leaves the expected rows or ends with an exception. */
	void assertCountedOrRefused(String query, List<String> expected, Runnable program) {
		Outcome outcome = run(true, program);
		if (!outcome.isRefused()) {
			assertThat(outcome.failure()).isNull();
			assertThat(rows(query)).isEqualTo(expected);
		}
	}

	/** Asserts that a race either shows the expected value or causes one warning. */
	void assertSeenOrWarnedOf(String expected, Runnable program) {
		Outcome outcome = run(true, program);
		assertThat(outcome.failure()).isNull();
		assertThat(outcome.warnings()).hasSize(outcome.seen().equals(List.of(expected)) ? 0 : 1);
	}

	private Outcome assertSameData(Runnable program) {
		Outcome without = run(false, program);
		assertThat(without.failure()).as("the failure without the lock").isNull();
		Outcome with = run(true, program);
		assertThat(with.failure()).isNull();
		assertThat(with.differencesFrom(without)).isEmpty();
		assertThat(with.statements()).isLessThanOrEqualTo(3 * without.statements() + 30);
		return with;
	}

	Outcome run(boolean locking, Runnable program) {
		return this.shop.run(List.of(Topic.values()), locking, () -> this.shop.inRequest(program));
	}

	/** Returns the result of a query, with a colon between the columns of each row. */
	List<String> rows(String query) {
		return this.shop.jdbc()
			.queryForList(query)
			.stream()
			.map((row) -> row.values().stream().map(String::valueOf).collect(Collectors.joining(":")))
			.toList();
	}

	void locked(Runnable work) {
		locked(1, work);
	}

	void locked(long key, Runnable work) {
		this.shop.callLocked(Call.TRANSACTION, List.of(key), work);
	}

	void locked(Call call, Runnable work) {
		this.shop.callLocked(call, List.of(1L), work);
	}

	void transaction(Runnable work) {
		this.shop.call(Call.TRANSACTION, work);
	}

	/** Commits on another connection, as the previous holder of the lock does. */
	void otherHolder(String... statements) {
		this.shop.elsewhere(() -> this.shop.jdbc().batchUpdate(statements));
	}

	/** Adds to the first rows, before the program has read anything. */
	void given(String... statements) {
		otherHolder(statements);
	}

	void see(Object value) {
		this.shop.see(value);
	}

	<T> T find(Class<T> type, long id) {
		return this.entities.find(type, id);
	}

	<T> List<T> query(String query, Class<T> type) {
		return this.entities.createQuery(query, type).getResultList();
	}

	Session session() {
		return this.entities.unwrap(Session.class);
	}

	Stock stock() {
		return find(Stock.class, 1);
	}

	Course course() {
		return find(Course.class, 1);
	}

	Cart cart() {
		return find(Cart.class, 1);
	}

	/**
	 * Returns the cart after Hibernate has loaded its lines lazily, and therefore whole.
	 */
	Cart cartWithLoadedLines() {
		Cart cart = cart();
		Hibernate.initialize(cart.lines);
		return cart;
	}

	Cart cartWithFetchedLines() {
		return query("from Cart c join fetch c.lines", Cart.class).get(0);
	}

	static Cart newCart() {
		Cart cart = new Cart();
		cart.id = 3;
		return cart;
	}

}
