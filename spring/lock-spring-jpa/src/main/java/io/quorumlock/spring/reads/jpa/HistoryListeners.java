package io.quorumlock.spring.reads.jpa;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.quorumlock.spring.reads.jpa.SessionHistory.KeyColumn;
import io.quorumlock.spring.reads.jpa.SessionHistory.Link;
import io.quorumlock.spring.reads.jpa.SessionHistory.Part;
import io.quorumlock.spring.reads.jpa.SessionHistory.Repetition;
import io.quorumlock.spring.reads.jpa.SessionHistory.UnsavedAttribute;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.Hibernate;
import org.hibernate.LockMode;
import org.hibernate.collection.spi.AbstractPersistentCollection;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.CollectionEntry;
import org.hibernate.engine.spi.CollectionKey;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.AbstractCollectionEvent;
import org.hibernate.event.spi.AutoFlushEvent;
import org.hibernate.event.spi.ClearEvent;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.FlushEntityEvent;
import org.hibernate.event.spi.InitializeCollectionEvent;
import org.hibernate.event.spi.LoadEvent;
import org.hibernate.event.spi.MergeEvent;
import org.hibernate.event.spi.PostLoadEvent;
import org.hibernate.event.spi.RefreshEvent;
import org.hibernate.metamodel.mapping.PluralAttributeMapping;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.CollectionType;
import org.hibernate.type.OneToOneType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Records the {@link SessionHistory} from Hibernate's events, without changing what they
 * do, except for a {@link SourceCheck} and for {@link PostponedEntities}. A collection is
 * whole if Hibernate has loaded it on access, or together with an entity that it has read
 * by its ID. Any other collection may be the part that a query has fetched.
 */
@SuppressWarnings("removal")
final class HistoryListeners {

	private HistoryListeners() {
	}

	/** Adds the listeners to a factory of Hibernate, unless it has them already. */
	static void register(EntityManagerFactory factory) {
		SessionFactoryImplementor sessions = factory.unwrap(SessionFactoryImplementor.class);
		EventListenerRegistry events = sessions.getEventEngine().getListenerRegistry();
		FactoryHistory shared = FactoryHistory.of(sessions);
		if (!shared.beginRecording()) {
			return;
		}
		GuardedListener.prepend(events, EventType.LOAD, HistoryListeners::loading);
		GuardedListener.append(events, EventType.LOAD,
				(LoadEvent event) -> SessionHistory.of(event.getSession()).endLoad(event));
		GuardedListener.prepend(events, EventType.INIT_COLLECTION, HistoryListeners::initializing);
		GuardedListener.append(events, EventType.INIT_COLLECTION,
				(InitializeCollectionEvent event) -> SessionHistory.of(event.getSession()).endLoad(event));
		GuardedListener.prepend(events, EventType.REFRESH, HistoryListeners::refreshing);
		GuardedListener.append(events, EventType.REFRESH,
				(RefreshEvent event) -> SessionHistory.of(event.getSession()).endLoad(event));
		GuardedListener.prepend(events, EventType.POST_LOAD, (PostLoadEvent event) -> loaded(event, shared));
		GuardedListener.append(events, EventType.POST_LOAD, (PostLoadEvent event) -> calledBack(event, shared));
		GuardedListener.prepend(events, EventType.AUTO_FLUSH, HistoryListeners::querying);
		GuardedListener.append(events, EventType.MERGE, HistoryListeners::merged);
		GuardedListener.append(events, EventType.FLUSH_ENTITY, (FlushEntityEvent event) -> flushed(event, shared));
		GuardedListener.append(events, EventType.PRE_COLLECTION_RECREATE,
				(AbstractCollectionEvent event) -> written(event, false, true));
		GuardedListener.append(events, EventType.PRE_COLLECTION_UPDATE,
				(AbstractCollectionEvent event) -> written(event, true, true));
		GuardedListener.append(events, EventType.PRE_COLLECTION_REMOVE,
				(AbstractCollectionEvent event) -> written(event, true, false));
		GuardedListener.append(events, EventType.CLEAR,
				(ClearEvent event) -> SessionHistory.of(event.getSession()).clear());
	}

	private static void loading(LoadEvent event) {
		SessionHistory history = SessionHistory.of(event.getSession());
		history.ifPostponed((entities) -> entities.beforeLoad(event));
		history.beginLoad(event);
	}

	/** Before Hibernate 7.2, this listener has a second method, which gets no event. */
	private static void querying(Object argument) {
		if (argument instanceof AutoFlushEvent event) {
			SessionHistory.of(event.getSession())
				.ifPostponed((entities) -> entities.beforeQuery(event.getQuerySpaces()));
		}
	}

	private static void initializing(InitializeCollectionEvent event) {
		SessionImplementor session = event.getSession();
		SessionHistory history = SessionHistory.of(session);
		history.beginLoad(event);
		CollectionPersister role = history.role(event.getCollection());
		if (role == null || event.getCollection().wasInitialized()) {
			return;
		}
		history.loading(event.getCollection());
		// The other collections of a batch get no event of their own
		if (session.getPersistenceContextInternal().getCollectionEntriesSize() <= SessionHistory.LOAD_LIMIT
				&& (session.getLoadQueryInfluencers().effectivelyBatchLoadable(role)
						|| session.getLoadQueryInfluencers().effectiveSubselectFetchEnabled(role))) {
			session.getPersistenceContextInternal().forEachCollectionEntry((other, entry) -> {
				if (entry.getLoadedPersister() == role && !other.wasInitialized()) {
					history.loading(other);
				}
			}, false);
		}
	}

	/**
	 * Hibernate loads the collections of a refreshed entity again, except those that the
	 * application has replaced. It gives these back to the entity as they are.
	 */
	private static void refreshing(RefreshEvent event) {
		SessionImplementor session = event.getSession();
		SessionHistory history = SessionHistory.of(session);
		history.beginLoad(event);
		PersistenceContext context = session.getPersistenceContextInternal();
		Object entity = Hibernate.isInitialized(event.getObject()) ? Hibernate.unproxy(event.getObject()) : null;
		EntityEntry entry = (entity != null) ? context.getEntry(entity) : null;
		if (entry == null || !entry.getPersister().hasCollections()) {
			return;
		}
		for (EntityAttribute each : EntityAttribute.allOf(entry.getPersister())) {
			if (each.type() instanceof CollectionType type
					&& each.mapping() instanceof PluralAttributeMapping mapping) {
				Optional.ofNullable(type.getKeyOfOwner(entity, session))
					.map((key) -> context.getCollection(new CollectionKey(mapping.getCollectionDescriptor(), key)))
					.filter(PersistentCollection::wasInitialized)
					.ifPresent(history::loadedEarlier);
			}
		}
	}

	private static void loaded(PostLoadEvent event, FactoryHistory shared) {
		EntityPersister type = event.getPersister();
		SessionImplementor session = event.getSession();
		if (EntityOrigins.canVary(session, type, shared)) {
			Optional.ofNullable(entry(event)).ifPresent(SessionHistory.of(session).origins()::loaded);
		}
		if (hasCallbacksForRefresh(type, shared)) {
			Optional.ofNullable(entry(event))
				.ifPresent((entry) -> SessionHistory.of(session)
					.effects()
					.beforeCallbacks(event.getEntity(), entry, shared.callbacks(type).fields()));
		}
		if (type.hasCollections() && SessionHistory.of(session).isLoading()) {
			// The getters of the entity may rely on a callback that has not run yet
			EntityEntry entry = entry(event);
			Object[] state = (entry != null) ? entry.getLoadedState() : null;
			loadedCollections(type, (state != null) ? state : type.getValues(event.getEntity()))
				.forEach(SessionHistory.of(session)::loading);
		}
	}

	private static void calledBack(PostLoadEvent event, FactoryHistory shared) {
		if (hasCallbacksForRefresh(event.getPersister(), shared)) {
			Optional.ofNullable(entry(event))
				.ifPresent((entry) -> SessionHistory.of(event.getSession())
					.effects()
					.afterCallbacks(event.getEntity(), entry));
		}
	}

	private static boolean hasCallbacksForRefresh(EntityPersister type, FactoryHistory shared) {
		return type.isMutable() && !type.isVersioned() && shared.callbacks(type).afterLoad();
	}

	private static @Nullable EntityEntry entry(PostLoadEvent event) {
		SessionImplementor session = event.getSession();
		return session.getPersistenceContextInternal().getEntry(event.getEntity());
	}

	private static Stream<PersistentCollection<?>> loadedCollections(EntityPersister type, Object[] state) {
		return EntityAttribute.associations(type.getPropertyTypes(), state)
			.filter((each) -> each instanceof PersistentCollection<?> collection && collection.wasInitialized())
			.map((each) -> (PersistentCollection<?>) each);
	}

	private static void flushed(FlushEntityEvent event, FactoryHistory shared) {
		EntityEntry entry = event.getEntityEntry();
		int[] dirty = event.getDirtyProperties();
		boolean deleted = entry.getStatus().isDeletedOrGone();
		if (dirty != null || deleted || entry.getPersister().hasCollections()) {
			SessionHistory.of(event.getSession()).ifPostponed((entities) -> entities.beforeFlush(event));
		}
		if (dirty == null && !deleted && entry.isExistsInDatabase() && entry.getLockMode() != LockMode.WRITE) {
			return;
		}
		SessionHistory history = SessionHistory.of(event.getSession());
		EntityKey key = entry.getEntityKey();
		// Hibernate inserts an entity with an identity column before the flush
		boolean inserted = !entry.isExistsInDatabase()
				|| (entry.getLockMode() == LockMode.WRITE && history.timeOf(key, Part.ROW) == 0);
		if (dirty == null && !deleted && !inserted) {
			return;
		}
		EntityPersister type = entry.getPersister();
		Type[] types = type.getPropertyTypes();
		history.beforeWrite();
		history.wrote(key, Part.ROW);
		history.flushed().planned(entry, dirty);
		if (!deleted && hasCallbacksForRefresh(type, shared)) {
			history.effects().flushing(event.getEntity(), entry);
		}
		if (EntityOrigins.canVary(event.getSession(), type, shared)) {
			history.origins().written(entry);
		}
		if (deleted) {
			history.wrote(key, Part.DELETION);
		}
		boolean foreignKey = inserted || deleted;
		Object[] values = event.getPropertyValues();
		Object[] loaded = entry.getLoadedState();
		for (int i = 0; values != null && loaded != null && i < types.length; i++) {
			if (type.getPropertyUpdateability()[i]) {
				foreignKey |= types[i].isEntityType() && values[i] != loaded[i];
			}
			else if (inserted ? (types[i] instanceof OneToOneType && values[i] != null)
					: isChanged(types[i], loaded[i], values[i])) {
				history.wrote(key, new UnsavedAttribute(type.getPropertyNames()[i]));
			}
		}
		if (foreignKey) {
			history.wrote(key, Part.FOREIGN_KEY);
		}
	}

	private static boolean isChanged(Type type, @Nullable Object loaded, @Nullable Object current) {
		// Either value can be a placeholder, which the type would not accept
		return loaded != current && (loaded == null || current == null || loaded.getClass() != current.getClass()
				|| !type.isSame(loaded, current));
	}

	/**
	 * Records the elements that a collection links to its owner, or unlinks.
	 * @param before whether the collection has had rows
	 * @param after whether it has rows from now on
	 */
	private static void written(AbstractCollectionEvent event, boolean before, boolean after) {
		// The event of a stateless session fails if it is asked for that session
		if (!(event.getCollection() instanceof AbstractPersistentCollection<?> collection)
				|| !(collection.getSession() instanceof SessionImplementor session)) {
			return;
		}
		Object id = event.getAffectedOwnerIdOrNull();
		CollectionEntry entry = session.getPersistenceContextInternal().getCollectionEntry(collection);
		if (entry == null || id == null) {
			return;
		}
		CollectionPersister role = before ? entry.getLoadedPersister() : entry.getCurrentPersister();
		if (role == null) {
			return;
		}
		SessionHistory history = SessionHistory.of(session);
		history.beforeWrite();
		if (!before) {
			history.replaced(session.getPersistenceContextInternal()
				.getCollection(new CollectionKey(role, entry.getCurrentKey())), collection, role);
		}
		else if (CollectionElements.savesEdits(role)) {
			history.edited(collection);
		}
		if (!CollectionElements.savesEdits(role) || !role.getElementType().isEntityType()) {
			return;
		}
		EntityKey owner = session.generateEntityKey(id, role.getOwnerEntityPersister());
		history.wrote(owner, new Link(role, null, after));
		if (!collection.wasInitialized()) {
			return;
		}
		CollectionElements elements = new CollectionElements(new StoredValueComparator(session, null), role,
				collection);
		Object snapshot = collection.getStoredSnapshot();
		Set<EntityKey> had = (before && snapshot != null) ? elements.keys(elements.of(snapshot)) : Set.of();
		Set<EntityKey> has = after ? elements.keys(elements.current()) : Set.of();
		if (after && role.isManyToMany() && collection instanceof List) {
			elements.frequencies(elements.current())
				.forEach(
						(element, times) -> history.wrote(owner, new Repetition(new Link(role, element, true), times)));
		}
		for (EntityKey element : CollectionElements.inOnlyOne(had, has)) {
			if (role.isOneToMany()) {
				history.wrote(element, Part.ROW);
				history.wrote(element, Part.FOREIGN_KEY);
				history.wrote(element, new KeyColumn(CollectionElements.keyColumn(role).getSelectionExpression()));
			}
			history.wrote(owner, new Link(role, element, has.contains(element)));
		}
	}

	/**
	 * A merge takes over the snapshots of a detached entity's collections, which may be
	 * parts. That does not matter for a {@code mappedBy} collection, which is compared
	 * with its baseline.
	 */
	private static void merged(MergeEvent event) {
		if (event.getResult() == null || !Hibernate.isInitialized(event.getOriginal())
				|| !Hibernate.isInitialized(event.getResult())) {
			return;
		}
		SessionImplementor session = event.getSession();
		Object original = Hibernate.unproxy(event.getOriginal());
		Object merged = Hibernate.unproxy(event.getResult());
		EntityEntry entry = session.getPersistenceContextInternal().getEntry(merged);
		if (original == merged || entry == null || !entry.getPersister().hasCollections()) {
			return;
		}
		EntityPersister type = entry.getPersister();
		Set<String> copied = new HashSet<>();
		loadedCollections(type, type.getValues(original)).forEach((each) -> copied.add(each.getRole()));
		SessionHistory history = SessionHistory.of(session);
		loadedCollections(type, type.getValues(merged)).forEach((each) -> {
			CollectionPersister role = history.role(each);
			if (role != null && CollectionElements.savesEdits(role) && copied.contains(role.getRole())) {
				history.forget(each);
			}
		});
	}

}
