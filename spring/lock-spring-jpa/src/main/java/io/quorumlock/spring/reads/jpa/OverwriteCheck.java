package io.quorumlock.spring.reads.jpa;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.spring.reads.jpa.EntityQuery.Result;
import jakarta.persistence.OptimisticLockException;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.event.spi.FlushEntityEvent;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Keeps a locked call from undoing the update of another holder with one of the
 * {@link SkippedEntities}. When the call writes that entity, it has chosen its tenant, so
 * the rows can be compared then. A change counts even if a later refresh has taken it
 * over, because the method may have used the former value, unless it has looked the
 * entity up since then.
 */
final class OverwriteCheck {

	private final RefreshContext refresh;

	private final EntityEntry entry;

	/** What others have changed, or {@code null} until the row has been found. */
	private @Nullable List<EntityAttribute> changed;

	/** The entity from its refresh until the method looks it up. */
	private @Nullable LoadedEntity refreshed;

	/** Whether each collection is outdated, as far as that is known. */
	private final IdentityHashMap<Object, Boolean> collections = new IdentityHashMap<>(0);

	OverwriteCheck(RefreshContext refresh, EntityEntry entry) {
		this.refresh = refresh;
		this.entry = entry;
	}

	RefreshContext refresh() {
		return this.refresh;
	}

	EntityPersister type() {
		return this.entry.getPersister();
	}

	/**
	 * Returns {@code false} if the session has dropped the entity, or has read it anew.
	 */
	@SuppressWarnings("ReferenceEquality")
	boolean isAttached() {
		return this.refresh.entry(this.entry.getEntityKey()) == this.entry;
	}

	/** Returns whether the check applies to the running transaction. */
	boolean isRunning() {
		return isAttached() && this.refresh.findings().isRunning();
	}

	/**
	 * Notes what others have changed in an entity that has been compared with its row.
	 */
	private void compared(LoadedEntity entity) {
		List<EntityAttribute> differences = new ArrayList<>(entity.updatableDifferences());
		// Hibernate loads a foreign key as null if a restriction hides its target
		differences.removeIf((each) -> each.type().isEntityType() && entity.loaded(each) == null
				&& !EntityQuery.finds(this.refresh, this.refresh.values(false).keyOf(entity.row().get(each))));
		if (this.changed == null || this.changed.isEmpty()) {
			this.changed = new OwnWrites(this.refresh, entity).excludeFrom(differences);
		}
	}

	/** Notes a refresh that has come after the method's first code. */
	void refreshed(LoadedEntity entity) {
		compared(entity);
		this.refreshed = entity;
		// The refresh replaces these if they are outdated
		collections(entity.entity(), false).filter(this::isWhole)
			.forEach((each) -> this.collections.putIfAbsent(each, false));
	}

	/**
	 * Forgets the changes that have been taken over, because the method now sees them.
	 * @return the entity, unless it has not been refreshed or has been looked up before
	 */
	@Nullable LoadedEntity lookUp() {
		LoadedEntity entity = this.refreshed;
		this.refreshed = null;
		if (this.changed != null && entity != null) {
			// The callbacks may have run again since the comparison
			LoadedEntity present = new LoadedEntity(this.refresh, entity.entity(), this.entry);
			this.changed = this.changed.stream().filter(present::hasPendingChange).toList();
		}
		return entity;
	}

	/** Fails the flush if it would overwrite anything that the session has not seen. */
	void beforeFlush(FlushEntityEvent event) {
		// Hibernate keeps no record of the row of a read-only entity
		if (this.entry.getLoadedState() == null || TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
			return;
		}
		if (this.refresh
			.holds(() -> overwritesRow(event) || collections(event.getEntity(), true).anyMatch(this::isOutdated))) {
			throw new OptimisticLockException("The transaction cannot write, because a " + this.entry.getEntityName()
					+ " has changed in the database since it was read. It could not be refreshed when the lock was "
					+ "taken, as its tenant had not been chosen yet. Look it up again at the start of the locked "
					+ "method, or choose the tenant in a TransactionExecutionListener");
		}
	}

	private boolean overwritesRow(FlushEntityEvent event) {
		EntityPersister type = type();
		boolean deleted = this.entry.getStatus().isDeletedOrGone();
		int[] dirty = event.getDirtyProperties();
		if (type.isVersioned() || (dirty == null && !deleted)) {
			return false;
		}
		if (this.changed == null && isWithinReach()) {
			LoadedEntity entity = new LoadedEntity(this.refresh, event.getEntity(), this.entry);
			Result result = new EntityQuery(this.refresh, type).compareIfFound(entity);
			if (result == Result.COMPARED) {
				compared(entity);
			}
			else if (result == Result.MISSING && entity.isDeletedSoftly()) {
				return true;
			}
		}
		List<EntityAttribute> others = (this.changed != null) ? this.changed : List.of();
		if (dirty == null || deleted || HibernateVersions.updatesWholeRows(type)) {
			return !others.isEmpty();
		}
		return others.stream().anyMatch((each) -> IntStream.of(dirty).anyMatch((i) -> i == each.root().position()));
	}

	/**
	 * Returns the loaded collections that have been edited or replaced, or the others.
	 */
	private Stream<PersistentCollection<?>> collections(Object entity, boolean edited) {
		EntityPersister type = type();
		Object[] loaded = this.entry.getLoadedState();
		if (loaded == null || !type.hasCollections() || type.isVersioned()) {
			return Stream.empty();
		}
		Object[] current = type.getValues(entity);
		return EntityAttribute.allOf(type).stream().mapMulti((each, found) -> {
			if (each.in(loaded) instanceof PersistentCollection<?> collection && collection.wasInitialized()
					&& edited == (collection.isDirty() || each.in(current) != collection)) {
				found.accept(collection);
			}
		});
	}

	private boolean isWhole(PersistentCollection<?> collection) {
		SessionHistory.Baseline baseline = this.refresh.history().baseline(collection);
		return baseline != null && baseline.whole();
	}

	private boolean isOutdated(PersistentCollection<?> collection) {
		CollectionPersister role = this.refresh.history().role(collection);
		if (role == null || !CollectionElements.savesEdits(role)) {
			return false;
		}
		if (!this.collections.containsKey(collection) && isWithinReach()) {
			LoadedCollection loaded = new LoadedCollection(this.refresh, collection, role, this.entry.getEntityKey());
			this.collections.put(collection,
					new CollectionQuery(this.refresh, role, loaded.baseline().filters()).isKnownToDiffer(loaded));
		}
		return this.collections.getOrDefault(collection, false);
	}

	private boolean isWithinReach() {
		SessionHistory history = this.refresh.history();
		if (!history.knowsOrigins() || !history.origins().isForeign(this.entry)) {
			return true;
		}
		// The method may have chosen its tenant since the last question
		history.forgetConnection();
		return !history.origins().isForeign(this.entry);
	}

}
