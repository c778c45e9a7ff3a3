package com.example.shop;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

import com.example.shop.model.Animal;
import com.example.shop.model.Cart;
import com.example.shop.model.Category;
import com.example.shop.model.Keeper;
import com.example.shop.model.Label;
import com.example.shop.model.Lesson;
import com.example.shop.model.Line;
import com.example.shop.model.Pupil;
import com.example.shop.model.Stop;
import com.example.shop.model.Task;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A lock keeps what the request itself has done to a collection. */
class OwnCollectionChangesTests extends ShopCase {

	@Test
	void additionThatIsNotSavedYet() {
		assertUnnoticed(() -> {
			Cart cart = cartWithLoadedLines();
			cart.lines.add(new Line(4, cart));
			locked(() -> see(cart.lines.size()));
		});
	}

	@Test
	void additionThatWasQueuedBeforeTheLoad() {
		assertUnnoticed(() -> {
			Cart cart = cart();
			cart.lines.add(new Line(4, cart));
			Hibernate.initialize(cart.lines);
			locked(() -> see(cart.lines.size()));
		});
	}

	@Test
	void queuedAdditionOfAStoredChildIsTakenBack() {
		assertUnnoticed(() -> {
			addAndRemove(course().openLessons, find(Lesson.class, 1));
			locked(() -> see(course().openLessons.size()));
		});
	}

	@Test
	void queuedAdditionOfAStoredLinkIsTakenBack() {
		assertUnnoticed(() -> {
			Label label = find(Label.class, 1);
			addAndRemove(label.categories, find(Category.class, 1));
			locked(() -> see(label.categories.size()));
		});
	}

	@Test
	void queuedAdditionThatWasTakenBackDoesNotHideTheSameAdditionOfAnotherHolder() {
		assertThat(assertRefreshed(() -> {
			addAndRemove(course().openLessons, find(Lesson.class, 2));
			otherHolder("update lesson set done = false where id = 2");
			locked(() -> see(course().openLessons.size()));
		})).containsExactly("2");
	}

	@Test
	void additionToTheInverseSideOfANewEntityIsTakenBack() {
		assertUnnoticed(() -> {
			Label label = new Label();
			label.id = 3;
			label.categories.add(find(Category.class, 1));
			transaction(() -> this.entities.persist(label));
			label.categories.clear();
			locked(() -> see(label.categories.size()));
		});
	}

	private <T> void addAndRemove(List<T> list, T element) {
		list.add(element);
		assertThat(Hibernate.isInitialized(list)).as("whether the addition has loaded the list").isFalse();
		transaction(() -> list.removeAll(List.of(element)));
	}

	@Test
	void flushedAdditionWithAGeneratedId() {
		assertUnnoticed(() -> transaction(() -> {
			Keeper keeper = find(Keeper.class, 1);
			keeper.animals.add(new Animal("Ben"));
			this.entities.flush();
			locked(() -> keeper.animals.forEach((animal) -> see(animal.name)));
		}));
	}

	@Test
	void changeOfAnEmbeddedElementThatIsNotSavedYet() {
		assertUnnoticed(() -> {
			course().stops.get(0).minutes = 9;
			locked(() -> course().seats++);
		});
	}

	@Test
	void elementsThatHaveNoRows() {
		assertUnnoticed(() -> {
			transaction(() -> {
				course().stops.add(null);
				course().stops.add(new Stop());
			});
			locked(() -> see(course().stops.size()));
		});
	}

	@Test
	void timeThatTheColumnHasRounded() {
		assertUnnoticed(() -> {
			Instant time = Instant.parse("2030-01-01T10:00:00.123456789Z");
			transaction(() -> course().times.add(time));
			locked(() -> see(course().times.contains(time)));
		});
	}

	/** The manual advises this rounding, because H2 would otherwise keep the row. */
	@Test
	void timeThatWasRoundedBeforeItWasAddedCanBeRemoved() {
		assertUnnoticed(() -> {
			Instant time = Instant.parse("2030-01-01T10:00:00.123456789Z").truncatedTo(ChronoUnit.MICROS);
			transaction(() -> course().times.addAll(List.of(time, Instant.EPOCH)));
			transaction(() -> course().times.remove(time));
			locked(() -> see(course().times.size()));
		});
		assertThat(rows("select count(*) from course_times")).containsExactly("1");
	}

	@Test
	void sortedListKeepsTheOrderOfTheAdditions() {
		assertUnnoticed(() -> {
			Cart cart = cart();
			Hibernate.initialize(cart.tasks);
			transaction(() -> cart.tasks.add(new Task(3, 1, cart)));
			locked(() -> cart.tasks.forEach((task) -> see(task.id)));
		});
	}

	@Test
	void sortedListThatTheRequestHasKeptIsStillSaved() {
		assertUnnoticed(() -> {
			List<Task> tasks = cart().tasks;
			Hibernate.initialize(tasks);
			transaction(() -> tasks.add(new Task(3, 1, cart())));
			locked(() -> cart().total++);
			transaction(() -> tasks.add(new Task(4, 9, cart())));
		});
	}

	@Test
	void collectionThatABuilderHasLeftNull() {
		assertUnnoticed(() -> {
			Cart cart = newCart();
			cart.lines = null;
			transaction(() -> this.entities.persist(cart));
			locked(() -> cart.lines = new ArrayList<>(List.of(new Line(9, cart))));
		});
	}

	@Test
	void inverseListFromWhichEverythingWasRemoved() {
		assertUnnoticed(() -> {
			transaction(() -> course().openLessons.removeIf((lesson) -> true));
			locked(() -> see(course().openLessons.size()));
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void inverseListWithAnElementThatItsRowsLack(boolean loadedFirst) {
		assertUnnoticed(() -> {
			if (loadedFirst) {
				Hibernate.initialize(course().openLessons);
			}
			transaction(() -> course().openLessons.add(find(Lesson.class, 2)));
			Hibernate.initialize(course().openLessons);
			locked(() -> see(course().openLessons.size()));
		});
	}

	@Test
	void inverseManyToManyFromWhichEverythingWasRemoved() {
		assertUnnoticed(() -> {
			Pupil pupil = find(Pupil.class, 1);
			transaction(() -> pupil.courses.removeIf((course) -> true));
			locked(() -> see(pupil.courses.size()));
		});
	}

	@Test
	void inverseMapThatWasTrimmed() {
		assertLessonsStayAfter(() -> transaction(() -> course().lessonsByTitle.remove("y")));
	}

	@Test
	void inverseMapThatWasTrimmedOutsideATransaction() {
		assertLessonsStayAfter(() -> course().lessonsByTitle.remove("y"));
	}

	@Test
	void inverseMapThatWasCleared() {
		assertLessonsStayAfter(() -> transaction(() -> course().lessonsByTitle.clear()));
	}

	@Test
	void inverseMapThatWasReplaced() {
		assertLessonsStayAfter(() -> transaction(() -> course().lessonsByTitle = new HashMap<>()));
	}

	@Test
	void inverseMapThatWasTrimmedInAReadOnlySession() {
		assertUnnoticed(() -> {
			session().setDefaultReadOnly(true);
			course().lessonsByTitle.remove("y");
			locked(Call.READ_ONLY_TRANSACTION, () -> see(course().lessonsByTitle.size()));
		});
	}

	private void assertLessonsStayAfter(Runnable change) {
		assertUnnoticed(() -> {
			Hibernate.initialize(course().lessonsByTitle);
			change.run();
			locked(() -> see(course().lessonsByTitle.size()));
			locked(() -> see(course().lessonsByTitle.size()));
		});
	}

}
