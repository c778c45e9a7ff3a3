package com.example.shop;

import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import io.quorumlock.testkit.PostgresDatabase;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Version;
import org.hibernate.annotations.SQLRestriction;
import org.junit.jupiter.api.Test;

import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * In a transaction that takes one lock after another, what a call keeps until the commit
 * does not grow with the persistence context. The tests count references instead of
 * bytes, so they do not depend on the garbage collector.
 */
class KeptMemoryTests extends OwnShopCase {

	private static final int CALLS = 5;

	/** Fewer than the 200 entities of the smallest persistence context. */
	private static final int REFERENCES_FOR_A_CALL = 150;

	KeptMemoryTests() {
		super(start());
	}

	private static Shop start() {
		PostgresDatabase database = PostgresDatabase.create();
		String user = database.name() + "_clerk";
		database.execute("""
				create table bill (id bigint primary key, version int);
				create table item (id bigint primary key, version int, bill_id bigint);
				create table offer (id bigint primary key, expired boolean);
				create table secret (id bigint primary key);
				insert into bill select i, 0 from generate_series(1, 200) i;
				insert into item select i, 0, 1 + mod(i, 200) from generate_series(1, 1200) i;
				insert into offer select i, true from generate_series(1, 200) i;
				insert into secret select i from generate_series(1, 200) i;
				alter table secret enable row level security;
				create policy own on secret using (current_setting('app.tenant', true) = 'acme');
				create role %1$s; grant all on schema public to %1$s;
				grant pg_read_all_data, pg_write_all_data to %1$s""".formatted(user));
		return Shop.of(List.of(Bill.class, Item.class, Offer.class, Secret.class), database.url(),
				"spring.jpa.hibernate.ddl-auto=none", "spring.datasource.hikari.connection-init-sql=set role " + user);
	}

	@Override
	String firstRows() {
		return "update offer set expired = true";
	}

	@Override
	String allRows() {
		return "select count(*) from item";
	}

	@Test
	void collectionsThatAreTooManyToCompare() {
		assertThat(assertKeepsLittle(this::bills, (call) -> {
		})).isEmpty();
	}

	@Test
	void collectionsThatEachCallEdits() {
		assertThat(assertKeepsLittle(this::bills, (call) -> find(Bill.class, call).items.remove(0))).singleElement()
			.asString()
			.contains("Bill.items, which could not be compared");
	}

	@Test
	void collectionsThatAreClearedAndLoadedAgain() {
		assertThat(assertKeepsLittle(this::bills, (call) -> {
			this.entities.clear();
			bills();
		})).isEmpty();
	}

	@Test
	void entitiesThatARestrictionHides() {
		assertThat(assertKeepsLittle(
				() -> this.entities.createNativeQuery("select * from offer", Offer.class).getResultList(), (call) -> {
				}))
			.isEmpty();
	}

	@Test
	void entitiesOfAnotherTenant() {
		assertThat(assertKeepsLittle(() -> {
			this.shop.jdbc().execute("set local app.tenant = 'acme'");
			query("from Secret", Secret.class);
			this.shop.jdbc().execute("set local app.tenant = 'other'");
		}, (call) -> {
		})).singleElement().asString().contains("Secret was not refreshed");
	}

	@Test
	void editIsReportedAlthoughItsCollectionIsDetachedBeforeTheNextCall() {
		assertThat(warningsOf(() -> {
			List<Bill> bills = bills();
			locked(1, () -> bills.get(0).items.remove(0));
			this.entities.clear();
			bills();
			locked(2, () -> see("nothing"));
		})).singleElement().asString().contains("Bill.items");
	}

	@Test
	void editIsReportedAlthoughALaterCallUndoesIt() {
		assertThat(warningsOf(() -> {
			List<Item> items = bills().get(0).items;
			Item first = items.get(0);
			locked(1, () -> items.remove(first));
			locked(2, () -> items.add(first));
		})).singleElement().asString().contains("Bill.items");
	}

	@Test
	void editIsNotReportedIfTheTransactionIsRolledBack() {
		Outcome outcome = run(true, () -> transaction(() -> {
			List<Item> items = bills().get(0).items;
			locked(1, () -> items.remove(0));
			locked(2, () -> see("nothing"));
			throw new IllegalStateException("on purpose");
		}));
		assertThat(outcome.failure()).hasMessage("on purpose");
		assertThat(outcome.warnings()).isEmpty();
	}

	private List<Bill> bills() {
		return query("from Bill b join fetch b.items", Bill.class);
	}

	private List<String> warningsOf(Runnable work) {
		Outcome outcome = run(true, () -> transaction(work));
		assertThat(outcome.failure()).isNull();
		return outcome.warnings();
	}

	/** Returns the warnings of a transaction that loads entities and then takes locks. */
	private List<String> assertKeepsLittle(Runnable load, IntConsumer work) {
		return warningsOf(() -> {
			load.run();
			locked(1, () -> work.accept(1));
			long before = keptReferences();
			IntStream.rangeClosed(2, CALLS + 1).forEach((call) -> locked(call, () -> work.accept(call)));
			assertThat((keptReferences() - before) / CALLS).as("the references that each call keeps")
				.isLessThan(REFERENCES_FOR_A_CALL);
		});
	}

	/** Counts the references in what the refresh has attached to the transaction. */
	private long keptReferences() {
		Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
		Deque<Object> open = new ArrayDeque<>(TransactionSynchronizationManager.getSynchronizations());
		open.addAll(session().getProperties().values());
		long references = 0;
		while (!open.isEmpty()) {
			Object next = open.pop();
			if (seen.add(next)) {
				List<Object> targets = targetsOf(next);
				references += targets.size();
				targets.stream().filter(Objects::nonNull).forEach(open::push);
			}
		}
		return references;
	}

	private static List<Object> targetsOf(Object object) {
		List<Object> targets = new ArrayList<>();
		String type = object.getClass().getName();
		if (type.startsWith("io.quorumlock.spring.reads.")) {
			ReflectionUtils.doWithFields(object.getClass(), (field) -> {
				field.setAccessible(true);
				targets.add(field.get(object));
			}, (field) -> !Modifier.isStatic(field.getModifiers()) && field.getDeclaringClass() != Enum.class);
		}
		else if (object instanceof Object[] array) {
			Collections.addAll(targets, array);
		}
		else if (type.startsWith("java.") && object instanceof Collection<?> collection) {
			targets.addAll(collection);
		}
		else if (object instanceof Map<?, ?> map && type.startsWith("java.") && !type.contains("Weak")) {
			targets.addAll(map.keySet());
			targets.addAll(map.values());
		}
		return targets;
	}

	@Entity(name = "Bill")
	static class Bill {

		@Id
		long id;

		@Version
		int version;

		@OneToMany(mappedBy = "bill")
		List<Item> items;

	}

	@Entity(name = "Item")
	static class Item {

		@Id
		long id;

		@Version
		int version;

		@ManyToOne(fetch = FetchType.LAZY)
		Bill bill;

	}

	@Entity(name = "Offer")
	@SQLRestriction("not expired")
	static class Offer {

		@Id
		long id;

		boolean expired;

	}

	@Entity(name = "Secret")
	static class Secret {

		@Id
		long id;

	}

}
