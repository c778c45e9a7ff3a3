package com.example.shop.programs;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import com.example.shop.Shop;
import com.example.shop.model.Contract;
import com.example.shop.model.Course;
import com.example.shop.model.Customer;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.EntityManager;
import org.hibernate.CacheMode;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.proxy.HibernateProxy;

import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Watches a run for the three cases in which a lock may be noticed although nobody else
 * writes:
 * <ul>
 * <li>A collection that a query has fetched differs from its rows, and is warned of.
 * <li>So does a collection of an entity that the session has saved.
 * <li>The program has written past its persistence context, which may become visible.
 * Generated programs do that only by detaching an entity that they have changed.
 * </ul>
 * It also watches for a read-only entity that the program has changed. Hibernate keeps no
 * record of such an entity's row, so the library warns as if another holder had written.
 * The same goes for a collection of such an entity whose snapshot Hibernate has dropped.
 * It watches for a reference that was loaded as {@code null} because the program had
 * hidden its target. Once the target is visible again, the lock fills the reference.
 * Finally, it watches for a removed time whose row Hibernate has failed to delete,
 * because the column has rounded it. The lock shows that row.
 * <p>
 * In a race, it notes whether the caller enters the lock with a change of its own.
 */
final class Prices {

	private final boolean watching;

	/** The entities and attributes whose collections may be warned of. */
	private final List<Map.Entry<Object, Attribute>> collections = new ArrayList<>();

	private final List<Object> changed = new ArrayList<>();

	private final List<Object> readOnly = new ArrayList<>();

	private final List<Map.Entry<Course, Instant>> removedTimes = new ArrayList<>();

	/**
	 * The roles of the edited collections of read-only entities that have no snapshot.
	 */
	private final Set<String> editedWithoutSnapshot = new HashSet<>();

	private boolean collectionDiffers;

	private boolean readOnlyDiffers;

	private boolean wrotePastContext;

	private boolean revealedTarget;

	private boolean missedRow;

	private boolean changedBeforeLock;

	private boolean savedEntity;

	private Prices(boolean watching) {
		this.watching = watching;
	}

	/** Returns prices that send no statements, and so cannot disturb the comparison. */
	static Prices ignored() {
		return new Prices(false);
	}

	static Prices watched() {
		return new Prices(true);
	}

	boolean allowWarning() {
		return this.collectionDiffers;
	}

	boolean allow(String warning) {
		return this.wrotePastContext || (this.readOnlyDiffers && warning.contains("because a read-only "))
				|| this.editedWithoutSnapshot.stream()
					.anyMatch(
							(role) -> warning.contains(role + " has been changed by another holder, but has a change"));
	}

	boolean allowDifference() {
		return this.wrotePastContext || this.revealedTarget || this.missedRow;
	}

	/** Callbacks cannot run again on an entity that has a change which is not flushed. */
	boolean allowWarningOfCallbacks() {
		return this.changedBeforeLock;
	}

	void changedBeforeLock() {
		this.changedBeforeLock = true;
	}

	void fetched(Object entity, Attribute attribute) {
		if (attribute.isCollection() || attribute.has(ElementCollection.class)) {
			this.collections.add(Map.entry(entity, attribute));
		}
	}

	/** Only a load shows which attributes the callbacks of an entity decrypt. */
	boolean hasSavedEntity() {
		return this.savedEntity;
	}

	void saved(Object entity) {
		this.savedEntity = true;
		changed(entity);
		if (Hibernate.isInitialized(entity)) {
			Attribute.of(Hibernate.getClass(entity)).forEach((attribute) -> fetched(entity, attribute));
		}
	}

	void setReadOnly(Session session, Object entity) {
		this.readOnlyDiffers |= this.watching && hasChangedTime(session, entity);
		session.setReadOnly(entity, true);
		this.readOnly.add(entity);
	}

	/**
	 * Returns whether the program has changed the time that a trigger keeps. It never
	 * sets that attribute, but a merge copies the old time of a detached entity.
	 */
	private static boolean hasChangedTime(Session session, Object entity) {
		if (!Hibernate.isInitialized(entity)
				|| ReflectionUtils.findField(Hibernate.getClass(entity), Attribute.TIME_OF_TRIGGER) == null) {
			return false;
		}
		Object target = Hibernate.unproxy(entity);
		EntityEntry entry = session.unwrap(SessionImplementor.class).getPersistenceContext().getEntry(target);
		return entry != null && entry.getLoadedState() != null
				&& !Objects.equals(entry.getLoadedValue(Attribute.TIME_OF_TRIGGER),
						ReflectionTestUtils.getField(target, Attribute.TIME_OF_TRIGGER));
	}

	void changed(Object entity) {
		this.changed.add(entity);
	}

	void removed(Object entity, Object element) {
		if (entity instanceof Course course && element instanceof Instant time) {
			this.removedTimes.add(Map.entry(course, time));
		}
	}

	/**
	 * Detaches an entity, and notes whether a changed one has left the context with it.
	 */
	void detach(EntityManager entities, Object entity) {
		if (!this.watching) {
			entities.detach(entity);
			return;
		}
		List<Object> attached = this.changed.stream().filter(entities::contains).toList();
		entities.detach(entity);
		this.wrotePastContext |= !attached.stream().allMatch(entities::contains);
	}

	/** Compares the collections with the tenant's rows, in any current transaction. */
	void compareWithRows(Site site) {
		if (!this.watching) {
			return;
		}
		Shop shop = site.shop();
		shop.entities().unwrap(Session.class).doWork((connection) -> site.readAsTenant(connection, () -> {
			try (Session fresh = shop.factory()
				.unwrap(SessionFactory.class)
				.withOptions()
				.connection(connection)
				.openSession()) {
				fresh.setCacheMode(CacheMode.IGNORE);
				this.collectionDiffers |= this.collections.stream()
					.anyMatch((each) -> differs(each.getKey(), each.getValue(), fresh));
				this.readOnlyDiffers |= this.readOnly.stream()
					.filter(Hibernate::isInitialized)
					.anyMatch((entity) -> Attribute.of(Hibernate.getClass(entity))
						.stream()
						.anyMatch((each) -> !each.isCollection() && differs(entity, each, fresh)));
				this.readOnly.stream()
					.filter(Hibernate::isInitialized)
					.forEach((entity) -> noteEditedCollections(entity, fresh));
				this.revealedTarget |= hasRevealedCustomer(shop.entities(), fresh);
				this.missedRow |= this.removedTimes.stream()
					.anyMatch((each) -> hasMissedRow(each.getKey(), each.getValue(), fresh));
			}
		}));
	}

	private void noteEditedCollections(Object entity, Session fresh) {
		for (Attribute attribute : Attribute.of(Hibernate.getClass(entity))) {
			if (attribute.get(entity) instanceof PersistentCollection<?> held && held.isDirty()
					&& held.getStoredSnapshot() == null && differs(entity, attribute, fresh)) {
				this.editedWithoutSnapshot.add(held.getRole());
			}
		}
	}

	/**
	 * Returns whether the removal has been flushed, and the rounded time has remained.
	 */
	private static boolean hasMissedRow(Course course, Instant removed, Session fresh) {
		Instant rounded = removed.plusNanos(500).truncatedTo(ChronoUnit.MICROS);
		Course stored = fresh.find(Course.class, course.id);
		return !rounded.equals(removed) && stored != null && stored.times.contains(rounded)
				&& course.times instanceof PersistentCollection<?> held
				&& held.getStoredSnapshot() instanceof Map<?, ?> flushed && !flushed.containsKey(removed)
				&& !flushed.containsKey(rounded);
	}

	private boolean hasRevealedCustomer(EntityManager entities, Session fresh) {
		PersistenceContext context = entities.unwrap(SessionImplementor.class).getPersistenceContext();
		for (Map.Entry<Object, EntityEntry> each : context.reentrantSafeEntityEntries()) {
			if (each.getKey() instanceof Contract contract && !each.getValue().isReadOnly()
					&& each.getValue().getLoadedValue("customer") == null) {
				Contract stored = fresh.find(Contract.class, contract.id);
				if (stored != null && stored.customer != null && hasChangedCustomer(stored.customer.id)) {
					return true;
				}
			}
		}
		return false;
	}

	/** The only attribute of a customer is the one that hides it. */
	private boolean hasChangedCustomer(Long id) {
		return this.changed.stream().anyMatch((each) -> each instanceof Customer && id.equals(Values.idOf(each)));
	}

	private static boolean differs(Object entity, Attribute attribute, Session fresh) {
		Object id = Values.idOf(entity);
		if (id == null || !Hibernate.isInitialized(entity) || (!Hibernate.isInitialized(attribute.get(entity))
				&& !(attribute.get(entity) instanceof HibernateProxy))) {
			return false;
		}
		Object stored = fresh.find(Hibernate.getClass(entity), id);
		return stored == null || !Values.describe(attribute, attribute.get(entity), false)
			.equals(Values.describe(attribute, attribute.get(stored), false));
	}

}
