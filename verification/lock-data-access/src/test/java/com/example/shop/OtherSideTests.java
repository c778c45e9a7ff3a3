package com.example.shop;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;

import com.example.shop.model.Animal;
import com.example.shop.model.Badge;
import com.example.shop.model.Book;
import com.example.shop.model.Cart;
import com.example.shop.model.Category;
import com.example.shop.model.Course;
import com.example.shop.model.Depot;
import com.example.shop.model.Keeper;
import com.example.shop.model.Label;
import com.example.shop.model.Lesson;
import com.example.shop.model.Line;
import com.example.shop.model.Member;
import com.example.shop.model.Note;
import com.example.shop.model.Pupil;
import com.example.shop.model.Shelf;
import com.example.shop.model.Task;
import com.example.shop.model.Vehicle;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A loaded collection differs from its rows once the request has changed only the other
 * side of the association. A lock must not mistake that for the work of another holder.
 */
class OtherSideTests extends ShopCase {

	@Test
	void savedChildIsNotCountedTwice() {
		assertUnnoticed(() -> {
			Cart cart = cartWithLoadedLines();
			Line line = new Line(4, cart);
			transaction(() -> this.entities.persist(line));
			locked(() -> {
				cart.lines.add(line);
				cart.total = cart.lines.size();
			});
		});
	}

	@Test
	void childIsMerged() {
		assertUnchanged(() -> cart().lines, () -> this.entities.merge(new Line(4, cart())));
	}

	@Test
	void childOfASortedListIsSaved() {
		assertUnchanged(() -> cart().tasks, () -> this.entities.persist(new Task(3, 1, cart())));
	}

	@Test
	void childIsFlushedInTheSameTransaction() {
		assertUnnoticed(() -> transaction(() -> {
			Cart cart = cartWithLoadedLines();
			this.entities.persist(new Line(4, cart));
			this.entities.flush();
			locked(() -> see(cart.lines.size()));
		}));
	}

	@Test
	void childIsPersistedBeforeTheLoadAndInsertedAfterIt() {
		assertUnnoticed(() -> {
			transaction(() -> {
				this.entities.persist(new Line(4, cart()));
				Hibernate.initialize(cart().lines);
			});
			locked(() -> see(cart().lines.size()));
		});
	}

	@Test
	void childIsMoved() {
		assertUnchanged(() -> course().openLessons, () -> find(Lesson.class, 1).course = find(Course.class, 2));
	}

	@Test
	void childWithAVersionIsMoved() {
		assertUnchanged(() -> find(Shelf.class, 1).books, () -> find(Book.class, 1).shelf = find(Shelf.class, 2));
	}

	@Test
	void childIsRemoved() {
		assertUnchanged(() -> course().openLessons, () -> this.entities.remove(find(Lesson.class, 1)));
	}

	@Test
	void childIsRemovedThroughItsProxy() {
		assertUnnoticed(() -> {
			Lesson proxy = this.entities.getReference(Lesson.class, 1L);
			Hibernate.initialize(course().openLessons);
			transaction(() -> this.entities.remove(proxy));
			locked(() -> see(course().openLessons.size()));
		});
	}

	@Test
	void childNoLongerMeetsTheRestriction() {
		assertUnchanged(() -> course().openLessons, () -> find(Lesson.class, 1).done = true);
	}

	@Test
	void childNowMeetsTheRestriction() {
		assertUnchanged(() -> course().openLessons, () -> find(Lesson.class, 2).done = false);
	}

	@Test
	void childGetsAnotherMapKey() {
		assertUnnoticed(() -> {
			transaction(() -> course().lessonsByTitle.get("x").title = "z");
			locked(() -> see(new TreeSet<>(course().lessonsByTitle.keySet())));
		});
	}

	@Test
	void childGetsAnotherPlaceInTheOrder() {
		assertUnnoticed(() -> {
			transaction(() -> cart().tasks.get(0).due = 9);
			locked(() -> see(cart().tasks.get(0).id));
		});
	}

	@Test
	void childWithAPlainColumnForItsParentIsSaved() {
		assertUnchanged(() -> course().notes, () -> {
			Note note = new Note();
			note.id = 2;
			note.courseId = 1L;
			this.entities.persist(note);
		});
	}

	@Test
	void childWithAPlainColumnForItsParentIsMoved() {
		assertUnchanged(() -> course().notes, () -> find(Note.class, 1).courseId = 2L);
	}

	@Test
	void childIsAddedToAnotherUnidirectionalList() {
		assertUnchanged(() -> find(Keeper.class, 1).animals,
				() -> find(Keeper.class, 2).animals.add(find(Animal.class, 1)));
	}

	@Test
	void owningSideOfAManyToManyGrows() {
		assertUnchanged(() -> find(Pupil.class, 2).courses, () -> course().pupils.add(find(Pupil.class, 2)));
	}

	@Test
	void owningSideOfAManyToManyRepeatsALink() {
		assertUnchanged(() -> find(Label.class, 1).categories,
				() -> find(Category.class, 2).labels.add(find(Label.class, 1)));
	}

	@Test
	void owningSideOfAManyToManyIsCleared() {
		assertUnchanged(() -> find(Pupil.class, 1).courses, () -> course().pupils.clear());
	}

	@Test
	void manyToOneWithAJoinTableIsMoved() {
		assertUnchanged(() -> find(Depot.class, 1).repairs,
				() -> find(Vehicle.class, 1).workshop = find(Depot.class, 2));
	}

	@Test
	void manyToOneWithAJoinTableIsListedTwice() {
		assertUnnoticed(() -> {
			Depot depot = find(Depot.class, 2);
			Hibernate.initialize(depot.repairs);
			transaction(() -> {
				Vehicle vehicle = find(Vehicle.class, 1);
				vehicle.workshop = depot;
				depot.repairs.addAll(List.of(vehicle, vehicle));
			});
			locked(() -> see(depot.repairs.size()));
		});
	}

	@Test
	void childLeavesAMapInWhichAnotherChildHasAnOutdatedKey() {
		assertUnnoticed(() -> {
			transaction(() -> course().lessonsByTitle.get("x").title = "z");
			locked(() -> course().lessonsByTitle.remove("y").course = null);
			locked(() -> see(new TreeSet<>(course().lessonsByTitle.keySet())));
		});
	}

	@Test
	void owningSideOfAOneToOneIsSet() {
		assertUnnoticed(() -> {
			Member member = find(Member.class, 2);
			transaction(() -> find(Badge.class, 2).member = member);
			locked(() -> see(member.badge == null));
		});
	}

	@Test
	void owningSideOfAOneToOneIsCleared() {
		assertUnnoticed(() -> {
			Member member = find(Member.class, 1);
			transaction(() -> member.badge.member = null);
			locked(() -> see(member.badge == null));
		});
	}

	@Test
	void oneToOneThatTheRequestHasSetIsClearedByAnotherHolder() {
		assertThat(assertRefreshed(() -> {
			Member member = find(Member.class, 2);
			transaction(() -> {
				member.badge = find(Badge.class, 2);
				member.badge.member = member;
			});
			otherHolder("update badge set member_id = null where id = 2");
			locked(() -> see(member.badge == null));
		})).containsExactly("true");
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2 })
	void oneToOneThatTheRequestHasClearedIsSetByAnotherHolder(long badge) {
		assertThat(assertRefreshed(() -> {
			Member member = find(Member.class, 1);
			transaction(() -> {
				// Another reference to the member says nothing about this association
				member.badge.issuer = member;
				member.badge.member = null;
				member.badge = null;
			});
			otherHolder("update badge set member_id = 1 where id = " + badge);
			locked(() -> see((member.badge != null) ? member.badge.id : null));
		})).containsExactly(String.valueOf(badge));
	}

	@Test
	void pendingRemovalOfAOneToOneIsKeptAfterAnEarlierWrite() {
		Outcome outcome = run(true, () -> {
			Member member = find(Member.class, 1);
			transaction(() -> member.badge.member = null);
			transaction(() -> member.badge.member = member);
			member.badge = null;
			otherHolder("update badge set member_id = null", "update badge set member_id = 1 where id = 2");
			locked(() -> see(member.badge == null));
		});
		assertThat(outcome.seen()).containsExactly("true");
		assertThat(outcome.warnings()).singleElement().asString().contains("has not been flushed");
	}

	@Test
	void mapKeyThatTheRequestHasChangedIsChangedBackByAnotherHolder() {
		assertThat(assertRefreshed(() -> {
			transaction(() -> {
				Lesson lesson = course().lessonsByTitle.remove("x");
				lesson.title = "z";
				course().lessonsByTitle.put("z", lesson);
				course().lessonsByTitle.get("y").done = false;
			});
			otherHolder("update lesson set title = 'x' where id = 1");
			locked(() -> see(course().lessonsByTitle.containsKey("x")));
		})).containsExactly("true");
	}

	@Test
	void mapKeyIsChangedByAnotherHolderAfterTheRequestHasWrittenAnotherChild() {
		assertThat(assertRefreshed(() -> {
			transaction(() -> course().lessonsByTitle.get("y").done = false);
			otherHolder("update lesson set title = 'w' where id = 1");
			locked(() -> see(new TreeSet<>(course().lessonsByTitle.keySet())));
		})).containsExactly("[w, y]");
	}

	@ParameterizedTest
	@CsvSource({ "1, false", "2, true" })
	void orderOfLoadingDecidesWhetherAOneToOneCanMoveWithOrWithoutALock(long loadedFirst, boolean fails) {
		for (boolean locking : new boolean[] { false, true }) {
			assertThat(run(locking, () -> {
				find(Badge.class, loadedFirst);
				Member member = find(Member.class, 1);
				locked(() -> {
					member.badge.member = null;
					member.badge = find(Badge.class, 2);
					member.badge.member = member;
				});
			}).hasFailedAtUniqueUpdate()).isEqualTo(fails);
		}
	}

	/**
	 * Loads a collection, commits the change, and counts the elements in two locked
	 * calls.
	 */
	private void assertUnchanged(Supplier<Collection<?>> collection, Runnable change) {
		assertUnnoticed(() -> {
			Hibernate.initialize(collection.get());
			transaction(change);
			locked(() -> see(collection.get().size()));
			locked(() -> see(collection.get().size()));
		});
	}

}
