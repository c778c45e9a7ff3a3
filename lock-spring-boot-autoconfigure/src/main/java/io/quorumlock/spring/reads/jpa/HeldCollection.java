package io.quorumlock.spring.reads.jpa;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.CollectionKey;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.TypedValue;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.type.CollectionType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * A collection of an entity in a Hibernate session.
 *
 * @param key identifies the rows of the collection, usually by the ID of its owner
 */
record HeldCollection(SessionImplementor session, PersistentCollection<?> collection, CollectionPersister persister,
		Object key) {

	/** Returns the collections of a session that are stored in the database. */
	static List<HeldCollection> allOf(SessionImplementor session) {
		List<HeldCollection> all = new ArrayList<>();
		session.getPersistenceContextInternal().forEachCollectionEntry((collection, entry) -> {
			CollectionPersister persister = entry.getLoadedPersister();
			Object key = entry.getLoadedKey();
			if (persister != null && key != null) {
				all.add(new HeldCollection(session, collection, persister, key));
			}
		}, false);
		return all;
	}

	/**
	 * Returns whether a session has a collection that has not been flushed yet. Its owner
	 * may have been inserted already, to obtain its ID.
	 */
	static boolean isAnyNew(SessionImplementor session, List<HeldCollection> stored) {
		return session.getPersistenceContextInternal().getCollectionEntriesSize() > stored.size();
	}

	boolean belongsTo(Object entity) {
		return this.collection.getOwner() == entity;
	}

	/** Returns whether this is a loaded {@code mappedBy} collection. */
	boolean isLoadedInverse() {
		return this.persister.isInverse() && !isArray() && this.collection.wasInitialized()
				&& this.collection.getOwner() != null;
	}

	boolean isArray() {
		return this.persister.isArray();
	}

	/**
	 * Returns whether Hibernate calls a setter, which may clear the collection that it
	 * finds.
	 */
	boolean hasSetter() {
		return this.persister.getAttributeMapping().getPropertyAccess().getSetter().getMethod() != null;
	}

	/** Returns whether elements were added or removed. This also works once detached. */
	boolean wasModified() {
		return this.collection.isDirty() || this.collection.hasQueuedOperations();
	}

	boolean hasPendingChange() {
		return wasModified() || (this.collection.wasInitialized() && this.persister.isMutable()
				&& this.collection.getStoredSnapshot() != null && !this.collection.equalsSnapshot(this.persister));
	}

	/**
	 * Reads the elements again, and leaves the session with this collection.
	 * @return a detached collection with the current elements, or this collection if it
	 * is up to date
	 */
	HeldCollection current() {
		if (!this.collection.wasInitialized()) {
			return this;
		}
		PersistentCollection<?> elements = type().instantiate(this.session, this.persister, this.key);
		elements.setOwner(this.collection.getOwner());
		HeldCollection current = new HeldCollection(this.session, elements, this.persister, this.key);
		replaceBy(current);
		try {
			// Unlike an access to the collection, this skips the second-level cache
			this.persister.initialize(this.key, this.session);
			if (!elements.wasInitialized()) {
				elements.initializeEmptyCollection(this.persister);
			}
		}
		finally {
			current.replaceBy(this);
		}
		return hasSameElements(current) ? this : current;
	}

	private boolean hasSameElements(HeldCollection other) {
		if (this.collection instanceof Map<?, ?> before && other.collection instanceof Map<?, ?> after) {
			return before.size() == after.size()
					&& before.entrySet().stream().allMatch((each) -> isSame(each.getValue(), after.get(each.getKey())));
		}
		List<Object> before = elements();
		List<Object> after = other.elements();
		if (before.size() != after.size()) {
			return false;
		}
		boolean ordered = this.persister.hasIndex() || this.persister.hasOrdering()
				|| this.persister.hasManyToManyOrdering();
		return IntStream.range(0, before.size()).allMatch((i) -> isSame(before.get(i), after.get(i)))
				|| (!ordered && without(other).isEmpty());
	}

	/** Returns a copy of the elements, or of the values of a map. */
	List<Object> elements() {
		return new ArrayList<>(
				(this.collection instanceof Map<?, ?> map) ? map.values() : (Collection<?>) this.collection);
	}

	/** Returns the elements that another collection lacks. */
	List<Object> without(HeldCollection other) {
		return lacking(elements(), other.elements());
	}

	/** Returns whether none of these elements has been removed or deleted. */
	boolean stillHas(List<Object> elements) {
		return lacking(elements, elements()).isEmpty() && elements.stream().noneMatch(this::isDeleted);
	}

	/**
	 * Returns whether a detached collection has a change that Hibernate would have saved.
	 * A {@code mappedBy} collection only saves new elements and deletes orphans.
	 * @param original the elements with which it was detached
	 */
	boolean hasUnsavedChange(List<Object> original) {
		if (!wasModified() || !this.persister.isInverse() || this.persister.hasIndex()) {
			return wasModified();
		}
		return !lacking(elements(), original).stream().allMatch(this.session::contains)
				|| (this.persister.hasOrphanDelete()
						&& lacking(original, elements()).stream().anyMatch(this.session::contains));
	}

	private boolean isDeleted(@Nullable Object element) {
		EntityEntry entry = (element != null && elementType().isEntityType())
				? this.session.getPersistenceContextInternal().getEntry(HeldEntity.target(element)) : null;
		return entry != null && entry.getStatus().isDeletedOrGone();
	}

	/** Compares as Hibernate does, because the elements may have no equals method. */
	private List<Object> lacking(List<Object> wanted, List<Object> present) {
		Type type = elementType();
		Function<Object, @Nullable Object> identity = type.isEntityType() ? HeldEntity::target
				: (each) -> new TypedValue(type, each);
		Map<Object, Integer> available = type.isEntityType() ? new IdentityHashMap<>() : new HashMap<>();
		present.forEach((each) -> available.merge(identity.apply(each), 1, Integer::sum));
		List<Object> lacking = new ArrayList<>();
		for (Object each : wanted) {
			if (available.merge(identity.apply(each), -1, Integer::sum) < 0) {
				lacking.add(each);
			}
		}
		return lacking;
	}

	private boolean isSame(@Nullable Object before, @Nullable Object after) {
		return StoredValues.isSame(elementType(), before, after);
	}

	Type elementType() {
		return type().getElementType(this.persister.getFactory());
	}

	// All supported versions have this method, and their own dirty checks rely on the
	// type
	@SuppressWarnings("removal")
	private CollectionType type() {
		return this.persister.getCollectionType();
	}

	/** Makes the session use another collection for the same rows. */
	void replaceBy(HeldCollection other) {
		if (other.collection == this.collection) {
			return;
		}
		detach();
		other.attach();
	}

	private void attach() {
		PersistenceContext context = this.session.getPersistenceContextInternal();
		this.collection.setCurrentSession(this.session);
		if (this.collection.wasInitialized()) {
			context.addInitializedCollection(this.persister, this.collection, this.key);
		}
		else {
			context.addUninitializedCollection(this.persister, this.collection, this.key);
		}
	}

	/** Repairs a set whose elements have got other hash codes in the refresh. */
	@SuppressWarnings("unchecked")
	void rehash() {
		if (this.collection.wasInitialized() && this.collection instanceof Set<?> set
				&& !set.stream().allMatch(set::contains)) {
			List<Object> elements = new ArrayList<>(set);
			set.clear();
			((Set<Object>) set).addAll(elements);
			this.collection.clearDirty();
			detach();
			attach();
		}
	}

	void detach() {
		PersistenceContext context = this.session.getPersistenceContextInternal();
		this.collection.unsetSession(this.session);
		context.getBatchFetchQueue().removeBatchLoadableCollection(context.removeCollectionEntry(this.collection));
		context.removeCollectionByKey(new CollectionKey(this.persister, this.key));
	}

}
