package com.example.shop;

import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

import com.example.shop.model.Animal;
import com.example.shop.model.Article;
import com.example.shop.model.Cart;
import com.example.shop.model.Category;
import com.example.shop.model.Course;
import com.example.shop.model.Keeper;
import com.example.shop.model.Label;
import com.example.shop.model.Line;
import com.example.shop.model.Parcel;
import com.example.shop.model.Pupil;
import com.example.shop.model.Review;
import com.example.shop.model.Shelf;
import com.example.shop.model.Stop;
import com.example.shop.model.Task;
import com.example.shop.model.Team;
import com.example.shop.model.Vendor;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A locked method sees what another holder has done to a collection that Hibernate has
 * loaded whole.
 */
class ChangedCollectionTests extends ShopCase {

	private static final String ENROL_FIRST_PUPIL = "insert into enrolment (courses_id, pupils_id) values (2, 1)";

	@Test
	void addedChild() {
		assertSize(4, () -> cart().lines, INSERT_LINE);
	}

	@Test
	void deletedChild() {
		assertSize(2, () -> cart().lines, "delete from line where id = 2");
	}

	@Test
	void addedLinkOfAManyToMany() {
		assertSize(2, () -> course().pupils, "insert into enrolment (courses_id, pupils_id) values (1, 2)");
	}

	@Test
	void addedLinkOfAnInverseManyToMany() {
		assertSize(2, () -> find(Pupil.class, 1).courses, ENROL_FIRST_PUPIL);
	}

	@Test
	void repeatedLinkOfAnInverseManyToMany() {
		assertSize(3, () -> find(Label.class, 1).categories,
				"insert into category_labels (categories_id, labels_id) values (2, 1)");
	}

	@Test
	void linkThatBothTheRequestAndAnotherHolderHaveRepeated() {
		assertThat(assertRefreshed(() -> {
			Label label = find(Label.class, 1);
			Hibernate.initialize(label.categories);
			transaction(() -> {
				find(Category.class, 2).labels.add(label);
				label.categories.add(find(Category.class, 2));
			});
			otherHolder("insert into category_labels (categories_id, labels_id) values (2, 1)");
			locked(() -> see(label.categories.size()));
		})).containsExactly("4");
	}

	@Test
	void addedValueOfACollectionWithASetter() {
		assertSize(3, () -> find(Article.class, 1).getTags(),
				"insert into article_tags (article_id, tags) values (1, 'c')");
	}

	@Test
	void addedValueOfACollectionWithPropertyAccessIsSeenOrWarnedOf() {
		assertSeenOrWarnedOf("3", () -> {
			Vendor vendor = find(Vendor.class, 1);
			Hibernate.initialize(vendor.getRegions());
			otherHolder("insert into vendor_regions (vendor_id, regions) values (1, 'c')");
			locked(() -> see(vendor.getRegions().size()));
		});
	}

	@Test
	void addedChildOfAnEagerCollectionWhoseOwnerWasQueried() {
		assertSize(2, () -> query("from Team order by id", Team.class).get(1).players,
				"insert into player (id, goals, team_id) values (4, 0, 2)");
	}

	@Test
	void addedChildOfAnOwnerWithAVersionThatWasLoadedInABatch() {
		assertThat(assertRefreshed(() -> {
			List<Shelf> shelves = query("from Shelf order by id", Shelf.class);
			Hibernate.initialize(shelves.get(0).books);
			otherHolder("insert into book (id, version, loans, shelf_id) values (4, 0, 0, 2)");
			locked(() -> see(shelves.get(1).books.size()));
		})).containsExactly("2");
	}

	@Test
	void nameThatAnotherHolderHasTakenIsNotAddedAgain() {
		assertRefreshed(() -> {
			Keeper keeper = find(Keeper.class, 1);
			otherHolder("insert into animal (name, keeper_id) values ('Twin', 1)");
			locked(Call.NO_TRANSACTION, () -> {
				if (keeper.animals.stream().noneMatch((animal) -> animal.name.equals("Twin"))) {
					keeper.animals.add(new Animal("Twin"));
					transaction(() -> this.entities.merge(keeper));
				}
			});
		});
		assertThat(rows("select id from animal where name = 'Twin'")).hasSize(1);
	}

	@Test
	void clearingAlsoDeletesTheAddedChild() {
		assertRefreshed(() -> {
			Cart cart = cartWithLoadedLines();
			otherHolder(INSERT_LINE);
			locked(() -> cart.lines.clear());
		});
		assertThat(rows("select id from line")).isEmpty();
	}

	@Test
	void childThatWasMovedBetweenTwoLoadedLists() {
		assertThat(assertRefreshed(() -> {
			List<Keeper> keepers = List.of(find(Keeper.class, 1), find(Keeper.class, 2));
			otherHolder("update animal set keeper_id = 2");
			locked(() -> keepers.forEach((keeper) -> see(keeper.animals.size())));
		})).containsExactly("0", "2");
		assertThat(rows("select keeper_id from animal")).containsExactly("2", "2");
	}

	@Test
	void changedValueOfAMap() {
		assertRefreshed(() -> {
			Hibernate.initialize(cart().counts);
			otherHolder("update cart_counts set amount = 5");
			locked(() -> cart().counts.merge("a", 1, Integer::sum));
		});
		assertThat(rows("select amount from cart_counts order by counts_key")).containsExactly("6", "5");
	}

	@Test
	void changedElementOfASetIsStillFoundInIt() {
		assertThat(assertRefreshed(() -> {
			Hibernate.initialize(cart().parcels);
			otherHolder("update parcel set state = 'packed' where id = 1");
			locked(() -> {
				see(find(Parcel.class, 1).state);
				see(cart().parcels.contains(find(Parcel.class, 1)));
			});
		})).containsExactly("packed", "true");
	}

	@Test
	void changedOrderColumn() {
		assertThat(assertRefreshed(() -> {
			Hibernate.initialize(course().queue);
			otherHolder("update course_queue set queue_id = 3 - queue_id");
			locked(() -> course().queue.forEach((pupil) -> see(pupil.id)));
		})).containsExactly("2", "1");
	}

	@Test
	void changedOrderOfASortedList() {
		assertThat(assertRefreshed(() -> {
			Hibernate.initialize(cart().tasks);
			otherHolder("update task set due = 9 where id = 1");
			locked(() -> cart().tasks.forEach((task) -> see(task.id)));
		})).containsExactly("2", "1");
	}

	@Test
	void addedChildBesideOneThatTheRequestHasSaved() {
		assertThat(assertRefreshed(() -> {
			Cart cart = cartWithLoadedLines();
			Line own = new Line(5, cart);
			transaction(() -> this.entities.persist(own));
			otherHolder(INSERT_LINE);
			locked(() -> {
				cart.lines.add(own);
				see(cart.lines.size());
			});
		})).containsExactly("5");
	}

	@Test
	void addedChildThatTheRequestHadSavedWithoutAParent() {
		assertThat(assertRefreshed(() -> {
			Article article = find(Article.class, 1);
			Hibernate.initialize(article.reviews);
			Review review = new Review();
			review.id = 4;
			transaction(() -> this.entities.persist(review));
			otherHolder("update review set article_id = 1 where id = 4");
			locked(() -> see(article.reviews.size()));
		})).containsExactly("3");
	}

	@Test
	void addedChildThatTheRequestHasFoundSince() {
		assertThat(assertRefreshed(() -> {
			Cart cart = cartWithLoadedLines();
			otherHolder(INSERT_LINE);
			find(Line.class, 4);
			locked(() -> see(cart.lines.size()));
		})).containsExactly("4");
	}

	@Test
	void addedLinkWhoseOwningSideTheRequestHasLoadedSince() {
		assertThat(assertRefreshed(() -> {
			Pupil pupil = find(Pupil.class, 1);
			Hibernate.initialize(pupil.courses);
			otherHolder(ENROL_FIRST_PUPIL);
			Hibernate.initialize(find(Course.class, 2).pupils);
			locked(() -> see(pupil.courses.size()));
		})).containsExactly("2");
	}

	@Test
	void deletedChildThatTheRequestHadAdded() {
		assertAdditionIsUndone(() -> cart().lines, () -> new Line(4, cart()), "delete from line where id = 4");
	}

	@Test
	void deletedLinkThatTheRequestHadAdded() {
		assertAdditionIsUndone(() -> course().pupils, () -> find(Pupil.class, 2),
				"delete from enrolment where pupils_id = 2");
	}

	@Test
	void movedChildThatTheRequestHadAdded() {
		assertAdditionIsUndone(() -> find(Keeper.class, 1).animals, () -> new Animal("Rex"),
				"update animal set keeper_id = 2 where name = 'Rex'");
	}

	@Test
	void addedChildOfAnOwnerThatTheRequestHasSavedIsSeenOrWarnedOf() {
		assertSeenOrWarnedOf("1", () -> {
			Cart cart = newCart();
			transaction(() -> this.entities.persist(cart));
			otherHolder("insert into line (id, amount, cart_id) values (4, 10, 3)");
			locked(() -> see(cart.lines.size()));
		});
	}

	@Test
	void listThatTheCallerHasKept() {
		assertCountedOrRefused("select count(*) from line", List.of("4"), () -> {
			List<Line> lines = cartWithLoadedLines().lines;
			otherHolder(INSERT_LINE);
			locked(() -> {
				if (lines.size() < 4) {
					lines.add(new Line(5, cart()));
				}
			});
		});
	}

	@ParameterizedTest
	@CsvSource({ "1, false", "3, false", "1, true", "3, true" })
	void childThatMovesToAKeptListIsNotDeletedAsAnOrphan(long id, boolean queries) {
		assertCountedOrRefused("select count(*) from task", List.of("3"), () -> {
			List<Task> kept = cart().tasks;
			Hibernate.initialize(kept);
			otherHolder("insert into task (id, due, cart_id) values (3, 9, 1)");
			locked(() -> {
				Task task = find(Task.class, id);
				task.cart.tasks.remove(task);
				kept.add(task);
				if (queries) {
					this.entities.createQuery("from Task", Task.class).getResultList();
				}
			});
		});
	}

	@Test
	void childThatMovesToAKeptListIsNotDeletedBeforeTheContextIsCleared() {
		assertCountedOrRefused("select count(*) from task", List.of("3"), () -> {
			List<Task> kept = cart().tasks;
			Hibernate.initialize(kept);
			otherHolder("insert into task (id, due, cart_id) values (3, 9, 1)");
			locked(() -> {
				kept.add(cart().tasks.remove(0));
				query("from Task", Task.class);
				this.entities.clear();
			});
		});
	}

	@Test
	void referenceThatIsAddedToAKeptListIsNotRefused() {
		Outcome outcome = run(true, () -> {
			List<Task> kept = cart().tasks;
			Hibernate.initialize(kept);
			otherHolder("insert into task (id, due, cart_id) values (3, 9, 1), (4, 9, 2)");
			locked(() -> kept.add(this.entities.getReference(Task.class, 4L)));
		});
		assertThat(outcome.failure()).isNull();
	}

	@Test
	void iteratorThatTheCallerHasKept() {
		assertCountedOrRefused("select count(*) from line", List.of("3"), () -> {
			Iterator<Line> lines = cartWithLoadedLines().lines.iterator();
			lines.next();
			otherHolder(INSERT_LINE);
			locked(lines::remove);
		});
	}

	@Test
	void embeddedElementThatTheCallerHasKept() {
		assertCountedOrRefused("select town, minutes from course_stops order by pos", List.of("a:9", "b:7", "c:3"),
				() -> {
					Stop first = course().stops.get(0);
					otherHolder("update course_stops set minutes = 6 where pos = 1",
							"insert into course_stops (course_id, pos, town, minutes) values (1, 2, 'c', 3)");
					locked(() -> {
						first.minutes = 9;
						course().stops.get(1).minutes++;
					});
				});
	}

	@Test
	void emptyElementThatIsAddedToAKeptList() {
		assertCountedOrRefused("select count(*) from course_stops", List.of("1"), () -> {
			List<Stop> stops = course().stops;
			Hibernate.initialize(stops);
			otherHolder("delete from course_stops");
			locked(() -> stops.add(new Stop()));
		});
	}

	private void assertSize(int expected, Supplier<Collection<?>> collection, String change) {
		assertThat(assertRefreshed(() -> {
			Hibernate.initialize(collection.get());
			otherHolder(change);
			locked(() -> see(collection.get().size()));
		})).containsExactly("" + expected);
	}

	private <T> void assertAdditionIsUndone(Supplier<Collection<T>> collection, Supplier<T> element, String change) {
		List<String> sizes = assertRefreshed(() -> {
			see(collection.get().size());
			transaction(() -> collection.get().add(element.get()));
			otherHolder(change);
			locked(() -> see(collection.get().size()));
		});
		assertThat(sizes.get(1)).isEqualTo(sizes.get(0));
	}

}
