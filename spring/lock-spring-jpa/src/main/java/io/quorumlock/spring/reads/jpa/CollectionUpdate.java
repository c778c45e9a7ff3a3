package io.quorumlock.spring.reads.jpa;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import io.quorumlock.spring.reads.jpa.CollectionElements.Element;
import org.hibernate.CacheMode;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.CollectionEntry;
import org.hibernate.engine.spi.CollectionKey;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.property.access.spi.SetterMethodImpl;
import org.jspecify.annotations.Nullable;

/**
 * Gives an entity a new collection if another holder has changed the rows of the loaded
 * one. The former collection keeps its elements, because the caller may be in a loop over
 * them.
 */
@SuppressWarnings({ "removal", "unchecked" })
final class CollectionUpdate {

	private final RefreshContext refresh;

	private final SessionImplementor session;

	private final LoadedCollection loaded;

	private final CollectionElements elements;

	private final PersistentCollection<?> former;

	private final CollectionPersister role;

	private final Object owner;

	private final EntityEntry entry;

	private final Object key;

	CollectionUpdate(RefreshContext refresh, LoadedCollection loaded) {
		this.refresh = refresh;
		this.session = refresh.session();
		this.loaded = loaded;
		this.elements = loaded.elements();
		this.former = this.elements.collection();
		this.role = this.elements.role();
		this.owner = this.former.getOwner();
		this.entry = refresh.context().getEntry(this.owner);
		this.key = Objects.requireNonNull(refresh.context().getCollectionEntry(this.former).getLoadedKey());
	}

	/**
	 * Updates the collection if that is needed and safe, and otherwise warns.
	 * @param differs whether another holder has changed its rows
	 */
	void run(boolean differs) {
		boolean misplaced = !this.refresh.changes().isEmpty() && hasMisplacedElement();
		boolean ordered = this.role.hasOrdering() || this.role.hasManyToManyOrdering();
		if (!differs && !misplaced && !(ordered && this.loaded.hasChangedElement())) {
			return;
		}
		EntityAttribute attribute = EntityAttribute.allOf(this.entry.getPersister())
			.stream()
			.filter((each) -> value(each) == this.former)
			.findFirst()
			.orElse(null);
		if (differs && !this.loaded.baseline().whole()) {
			warnOfPart();
		}
		else if (this.role.isArray()
				|| this.role.getAttributeMapping().getPropertyAccess().getSetter() instanceof SetterMethodImpl) {
			// A setter may have side effects, or may copy the collection
			warn("is an array or has property access", ", or map it as a collection with field access");
		}
		else if (attribute == null || hasPendingChange()) {
			String reason = " has been changed by another holder, but has a change that has not been flushed";
			this.refresh.conflict(this.role.getRole() + reason, this.loaded.owner(), this.role.getRole());
		}
		else if (!this.refresh.context().isLoadFinished()
				|| !this.loaded.baseline().filters().equals(HibernateFilters.of(this.session, this.role))) {
			warn("cannot be loaded again, since a stream is open or its filters are no longer the same", "");
		}
		else {
			reload(attribute, misplaced, ordered);
		}
	}

	private @Nullable Object value(EntityAttribute attribute) {
		return attribute.in(this.entry.getPersister().getValues(this.owner));
	}

	/**
	 * Returns whether the refresh has changed the hash code or the rank of an element.
	 */
	private boolean hasMisplacedElement() {
		Object keys = (this.former instanceof Map<?, ?> map) ? map.keySet() : this.former;
		return keys instanceof Set<?> set && !set.stream().allMatch(set::contains);
	}

	private boolean hasPendingChange() {
		// Hibernate does not notice a change within an element, or past its wrapper
		return this.former.isDirty() || this.elements.isEditedSince(this.loaded.saved());
	}

	private void warn(String obstacle, String alternative) {
		this.refresh.findings()
			.outdated(this.role.getRole() + " has been changed by another holder, but " + obstacle,
					PersistenceContexts.READ_UNDER_LOCK + alternative);
	}

	private void warnOfPart() {
		String reason = this.role.getRole() + " differs from its rows. It is not refreshed, as a query has fetched it, "
				+ "possibly in part, or its owner has just been saved";
		this.refresh.findings()
			.outdated(reason, "Do not fetch the collection before the lock. Let Hibernate load it on access, or query "
					+ "the elements themselves instead of their owner");
	}

	private void reload(EntityAttribute attribute, boolean misplaced, boolean ordered) {
		this.refresh.guard().beforeChange();
		PersistentCollection<?> fresh = load();
		List<Element> rows = this.elements.of(fresh);
		// The query for the comparison does not know the order, or a custom loader
		boolean differs = this.loaded.differs(rows) || (ordered && this.elements.type().isEntityType()
				&& !keysInOrder(this.elements.current()).equals(keysInOrder(rows)));
		if (differs && !this.loaded.baseline().whole()) {
			warnOfPart();
			return;
		}
		if (!differs && !misplaced) {
			this.loaded.setBaseline(this.former, rows, this.loaded.baseline().filters());
			return;
		}
		if (this.elements.type().isEntityType()) {
			keepOwnWork(fresh);
		}
		else if (this.elements.type().isMutable()) {
			keepUnchangedObjects(fresh);
		}
		this.refresh.refuseIfLate(this.loaded.owner(), this.role.getRole());
		new CollectionQuery(this.refresh, this.role, this.loaded.baseline().filters()).checkSourceLater(this.loaded,
				this.entry, rows);
		detach(this.session, this.former);
		attach(fresh);
		this.loaded.setBaseline(fresh, rows, this.loaded.baseline().filters());
		EntityAttribute root = attribute.root();
		this.refresh.refuseChange(root.type(), value(root), this.role.getRole(), this.key);
		attribute.set(this.owner, this.entry, fresh);
		this.refresh.applied().replaced(this.entry.getPersister(), attribute);
		List<Element> original = this.elements.current();
		int size = this.elements.size();
		this.refresh.refuse(() -> value(attribute) == this.former || hasUnsavedChange(original, size),
				this.role.getRole(), this.key);
	}

	private List<?> keysInOrder(List<Element> content) {
		return List.copyOf(this.elements.keys(this.loaded.withoutOwn(content)));
	}

	/** Returns a detached collection with the current elements. */
	private PersistentCollection<?> load() {
		PersistentCollection<?> fresh = this.role.getCollectionType().instantiate(this.session, this.role, this.key);
		fresh.setOwner(this.owner);
		// The query that has found the owner may no longer find it
		this.refresh.context().getBatchFetchQueue().removeSubselect(this.entry.getEntityKey());
		CacheMode cacheMode = this.session.getCacheMode();
		detach(this.session, this.former);
		this.refresh.context().addUninitializedCollection(this.role, fresh, this.key);
		try {
			this.session.setCacheMode(CacheMode.IGNORE);
			fresh.forceInitialization();
			return fresh;
		}
		finally {
			this.session.setCacheMode(cacheMode);
			detach(this.session, fresh);
			attach(this.former);
			this.refresh.history().setBaseline(this.former, this.loaded.baseline());
		}
	}

	private void keepOwnWork(PersistentCollection<?> fresh) {
		if (fresh instanceof List && this.role.hasIndex()) {
			// Its positions must agree with those in the rows
			return;
		}
		((fresh instanceof Map<?, ?> map) ? map.values() : (Collection<?>) fresh)
			.removeIf((each) -> this.loaded.isOwnWork(new Element(null, each)));
		this.elements.current().stream().filter(this.loaded::isOwnWork).forEach((each) -> add(fresh, each));
	}

	/** The caller may still change an embedded element that nobody else has changed. */
	private void keepUnchangedObjects(PersistentCollection<?> fresh) {
		List<Element> held = this.elements.current();
		// An element of a list is the same wherever it has moved
		Function<Element, Optional<Element>> matcher = this.elements.matcher(
				(fresh instanceof List) ? held.stream().map((each) -> new Element(null, each.value())).toList() : held);
		if (fresh instanceof List<?> list) {
			((List<@Nullable Object>) list)
				.replaceAll((each) -> matcher.apply(new Element(null, each)).map(Element::value).orElse(each));
		}
		else {
			List<Element> kept = this.elements.of(fresh)
				.stream()
				.map((each) -> matcher.apply(each).orElse(each))
				.toList();
			if (fresh instanceof Set<?> set) {
				set.clear();
			}
			kept.forEach((each) -> add(fresh, each));
		}
		Set<Object> kept = Collections.newSetFromMap(new IdentityHashMap<>());
		this.elements.of(fresh).forEach((each) -> kept.add(each.value()));
		held.stream()
			.filter((each) -> !kept.contains(each.value()))
			.forEach((each) -> this.refresh.refuseChange(this.elements.type(), each.value(), this.role.getRole(),
					this.key));
	}

	private static void add(PersistentCollection<?> collection, Element element) {
		if (collection instanceof Map<?, ?> map) {
			((Map<@Nullable Object, @Nullable Object>) map).put(element.index(), element.value());
		}
		else {
			((Collection<@Nullable Object>) collection).add(element.value());
		}
	}

	/**
	 * Returns whether the former collection has got a change that Hibernate would have
	 * saved. A {@code mappedBy} collection only saves new elements, deletes orphans, and
	 * keeps its elements from being deleted as orphans.
	 */
	private boolean hasUnsavedChange(List<Element> original, int size) {
		if (!this.role.isInverse() || this.role.hasIndex()) {
			// Hibernate may save an embedded object whose attributes are all null
			return this.elements.isEditedSince(original) || this.elements.size() != size;
		}
		List<Element> current = this.elements.current();
		Set<?> had = this.elements.keys(original);
		Set<?> has = this.elements.keys(current);
		return current.stream()
			.anyMatch((each) -> !had.contains(this.elements.values().keyOf(each.value()))
					&& !this.session.contains(each.value()))
				|| (this.role.hasOrphanDelete() && (hasGainedOrphan(original, current) || original.stream()
					.anyMatch((each) -> !has.contains(this.elements.values().keyOf(each.value()))
							&& this.session.contains(each.value()))));
	}

	private boolean hasGainedOrphan(List<Element> original, List<Element> current) {
		Map<EntityKey, Integer> before = this.elements.frequencies(original);
		Map<EntityKey, Integer> added = this.elements.frequencies(current);
		added.entrySet().removeIf((each) -> each.getValue() <= before.getOrDefault(each.getKey(), 0));
		return added.keySet().stream().anyMatch(this::mayBeDeleted)
				|| (!added.isEmpty() && !Collections.disjoint(added.keySet(), orphans()));
	}

	/** The flush before a query deletes the orphans, and a cleared session forgets it. */
	private boolean mayBeDeleted(EntityKey element) {
		PersistenceContext context = this.refresh.context();
		return this.refresh.wrote(element, SessionHistory.Part.DELETION, 0)
				|| (!context.containsEntity(element) && context.getProxy(element) == null);
	}

	/**
	 * Returns the entities that have left the collections of this role since the flush.
	 */
	private Set<EntityKey> orphans() {
		Set<EntityKey> saved = new HashSet<>();
		Set<EntityKey> held = new HashSet<>();
		this.refresh.context().forEachCollectionEntry((collection, entry) -> {
			if (entry.getLoadedPersister() == this.role && collection.wasInitialized() && entry.getSnapshot() != null) {
				saved.addAll(this.elements.keys(this.elements.of(entry.getSnapshot())));
				held.addAll(this.elements.keys(this.elements.of(collection)));
			}
		}, false);
		saved.removeAll(held);
		return saved;
	}

	/** Gives a collection a new entry, and with it a new snapshot. */
	private void attach(PersistentCollection<?> collection) {
		collection.clearDirty();
		collection.setCurrentSession(this.session);
		this.refresh.context().addInitializedCollection(this.role, collection, this.key);
	}

	static void detach(SessionImplementor session, PersistentCollection<?> collection) {
		PersistenceContext context = session.getPersistenceContextInternal();
		collection.unsetSession(session);
		CollectionEntry entry = context.removeCollectionEntry(collection);
		if (entry.getLoadedPersister() != null) {
			context.getBatchFetchQueue().removeBatchLoadableCollection(entry);
			context.removeCollectionByKey(new CollectionKey(entry.getLoadedPersister(), entry.getLoadedKey()));
		}
	}

}
