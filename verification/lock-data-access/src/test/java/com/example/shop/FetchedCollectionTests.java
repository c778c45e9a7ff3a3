package com.example.shop;

import java.util.ArrayList;
import java.util.List;

import com.example.shop.model.Cart;
import com.example.shop.model.Course;
import com.example.shop.model.Line;
import com.example.shop.model.Player;
import com.example.shop.model.Team;
import jakarta.persistence.EntityNotFoundException;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Hibernate does not record whether a query has fetched only a part of a collection. A
 * lock therefore never changes a fetched collection, and warns if it differs from its
 * rows.
 */
class FetchedCollectionTests extends ShopCase {

	private static final String LINES = "Cart.lines";

	@Test
	void clearingAPartDeletesOnlyThatPart() {
		assertWarnedOf(LINES, () -> {
			Cart cart = cartWithOpenLines();
			locked(() -> cart.lines.clear());
		});
		assertThat(rows("select state from line order by id")).containsExactly("cancelled", "paid");
	}

	@Test
	void cancelledLinesAreNotShipped() {
		assertWarnedOf(LINES, () -> ship(cartWithOpenLines()));
		assertThat(rows("select state from line order by id")).containsExactly("shipped", "cancelled", "paid");
	}

	@Test
	void sumCoversOnlyTheFetchedPart() {
		assertWarnedOf(LINES, () -> {
			Cart cart = cartWithOpenLines();
			locked(() -> cart.total = cart.lines.stream().mapToInt((line) -> line.amount).sum());
		});
	}

	@Test
	void bulkDeleteGetsOnlyTheFetchedPart() {
		assertWarnedOf(LINES, () -> {
			Cart cart = cartWithOpenLines();
			locked(() -> this.entities.createQuery("delete from Line l where l in :lines")
				.setParameter("lines", List.copyOf(cart.lines))
				.executeUpdate());
		});
	}

	@Test
	void partStaysAPartIfItsOwnerIsFoundAfterwards() {
		assertWarnedOf(LINES, () -> {
			cartWithOpenLines();
			ship(cart());
		});
	}

	@Test
	void partStaysAPartIfItsOwnerWasFoundBefore() {
		assertWarnedOf(LINES, () -> {
			Cart cart = cart();
			cartWithOpenLines();
			ship(cart);
		});
	}

	@Test
	void partStaysAPartAfterAFailedLoad() {
		assertWarnedOf(LINES, () -> {
			assertThatExceptionOfType(EntityNotFoundException.class)
				.isThrownBy(() -> Hibernate.initialize(this.entities.getReference(Cart.class, 99L)));
			ship(cartWithOpenLines());
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void partStaysAPartIfARefreshGivesItBackToItsOwner(boolean readOnly) {
		assertWarnedOf(LINES, () -> {
			Cart cart = cartWithOpenLines();
			session().setReadOnly(cart, readOnly);
			cart.lines = new ArrayList<>();
			transaction(() -> this.entities.refresh(cart));
			ship(cart);
		});
	}

	@Test
	void partOfAnEagerCollectionStaysAPart() {
		assertWarnedOf("Team.players", () -> {
			Team team = query("from Team t join fetch t.players p where p.id = 1", Team.class).get(0);
			find(Player.class, 2);
			locked(() -> team.score = team.players.size());
		});
	}

	@Test
	void mergedPartStaysAPart() {
		assertAtMostWarnedOf(LINES, () -> {
			Cart detached = cartWithOpenLines();
			this.entities.clear();
			transaction(() -> this.entities.merge(detached));
			ship(cart());
		});
	}

	@Test
	void partThatAFilterHasSelectedStaysAPart() {
		assertAtMostWarnedOf(LINES, () -> {
			session().enableFilter("open");
			Cart cart = cartWithFetchedLines();
			session().disableFilter("open");
			ship(cart);
		});
	}

	@Test
	void filterThatIsEnabledLaterRemovesNothing() {
		assertAtMostWarnedOf(LINES, () -> {
			Cart cart = cartWithFetchedLines();
			session().enableFilter("open");
			locked(() -> cart.total = cart.lines.size());
		});
	}

	@Test
	void filterThatStaysEnabledIsNoDifference() {
		assertUnnoticed(() -> {
			session().enableFilter("open");
			ship(cartWithFetchedLines());
		});
	}

	@Test
	void childThatTheRequestHasSavedIsNotCountedTwice() {
		assertAtMostWarnedOf(LINES, () -> {
			Cart cart = cartWithFetchedLines();
			Line line = new Line(4, cart);
			transaction(() -> this.entities.persist(line));
			locked(() -> {
				cart.lines.add(line);
				cart.total = cart.lines.size();
			});
		});
	}

	@Test
	void collectionThatEqualsItsRowsIsNotWarnedOf() {
		assertUnnoticed(() -> ship(cartWithFetchedLines()));
	}

	@Test
	void additionOfAnotherHolderIsWarnedOfIfTheMethodChangesTheOwner() {
		assertWarnedOf(LINES, () -> {
			Cart cart = cartWithFetchedLines();
			otherHolder(INSERT_LINE);
			locked(() -> cart.total = cart.lines.size());
		});
	}

	@Test
	void additionOfAnotherHolderIsWarnedOfIfTheMethodAddsAChild() {
		assertWarnedOf(LINES, () -> {
			Cart cart = cartWithFetchedLines();
			otherHolder(INSERT_LINE);
			locked(() -> this.entities.persist(new Line(2 + cart.lines.size(), cart)));
		});
	}

	@ParameterizedTest
	@EnumSource(Call.class)
	void additionOfAnotherHolderIsWarnedOfIfTheMethodOnlyReads(Call call) {
		assertWarnedOf(LINES, () -> {
			Cart cart = cartWithFetchedLines();
			otherHolder(INSERT_LINE);
			locked(call, () -> see(cart.lines.size()));
		});
	}

	@Test
	void elementThatAnotherHolderHasMovedToAnotherIndexIsWarnedOf() {
		assertWarnedOf("Course.queue", () -> {
			Course course = query("from Course c join fetch c.queue p where p.id = 2", Course.class).get(0);
			otherHolder("delete from course_queue where pos = 0", "update course_queue set pos = 0");
			locked(() -> see(course.queue.size()));
		});
	}

	@Test
	void elementsOfAFetchedCollectionAreRefreshed() {
		assertRefreshed(() -> {
			Cart cart = cartWithFetchedLines();
			otherHolder("update line set amount = 50 where id = 1");
			locked(() -> cart.lines.forEach((line) -> line.amount++));
		});
		assertThat(rows("select amount from line order by id")).containsExactly("51", "11", "11");
	}

	private Cart cartWithOpenLines() {
		return query("from Cart c join fetch c.lines l where l.state = 'open'", Cart.class).get(0);
	}

	private void ship(Cart cart) {
		locked(() -> cart.lines.forEach((line) -> line.state = "shipped"));
	}

}
