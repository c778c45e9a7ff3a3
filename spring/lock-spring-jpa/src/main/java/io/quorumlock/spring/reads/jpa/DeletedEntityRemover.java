package io.quorumlock.spring.reads.jpa;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.quorumlock.spring.reads.jpa.SessionHistory.Part;
import org.hibernate.Hibernate;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/**
 * Removes the entities whose rows are gone from the session, so that the method does not
 * find them. {@code Session.detach} would cascade to entities that still exist.
 */
record DeletedEntityRemover(RefreshContext refresh) {

	void detach() {
		if (!this.refresh.changes().containsValue(Part.DELETION)) {
			return;
		}
		List<Map.Entry<Object, EntityEntry>> entities = Stream.of(this.refresh.context().reentrantSafeEntityEntries())
			.filter((each) -> Hibernate.isInitialized(each.getKey()))
			.toList();
		// The next flush would fail, or insert the entity again
		if (entities.stream()
			.filter((each) -> !isDeleted(each.getKey()))
			.flatMap((each) -> EntityAttribute.targets(each.getKey(), each.getValue().getPersister()))
			.anyMatch(this::isDeleted)) {
			this.refresh.outdated("an entity has been deleted, but another one, such as one with a @Version, still "
					+ "refers to it");
			return;
		}
		IdentityHashMap<Object, List<PersistentCollection<?>>> byOwner = new IdentityHashMap<>();
		this.refresh.context()
			.forEachCollectionEntry(
					(collection, entry) -> byOwner.computeIfAbsent(collection.getOwner(), (owner) -> new ArrayList<>())
						.add(collection),
					false);
		entities.stream()
			.filter((each) -> isDeleted(each.getKey()))
			.forEach((each) -> detach(each.getKey(), each.getValue(), byOwner.getOrDefault(each.getKey(), List.of())));
	}

	private boolean isDeleted(@Nullable Object entity) {
		EntityKey key = this.refresh.values(false).keyOf(entity);
		return key != null && this.refresh.changes().get(key) == Part.DELETION;
	}

	private void detach(Object entity, EntityEntry entry, List<PersistentCollection<?>> own) {
		PersistenceContext context = this.refresh.context();
		EntityPersister type = entry.getPersister();
		Object[] loaded = entry.getLoadedState();
		boolean pending = loaded != null
				&& type.findDirty(type.getValues(entity), loaded, entity, this.refresh.session()) != null;
		BooleanSupplier changed = this.refresh.watch(entity, type);
		this.refresh.guard().beforeChange();
		own.forEach((each) -> CollectionUpdate.detach(this.refresh.session(), each));
		context.removeEntityHolder(entry.getEntityKey());
		context.removeEntry(entity);
		this.refresh.applied().detached(type);
		this.refresh.refuse(
				() -> pending || changed.getAsBoolean() || own.stream().anyMatch(PersistentCollection::isDirty),
				type.getEntityName(), entry.getId());
	}

}
