package io.quorumlock.spring.reads.jpa;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.quorumlock.spring.reads.SessionCache;
import io.quorumlock.spring.reads.jpa.SessionHistory.Part;
import jakarta.persistence.EntityManager;
import org.hibernate.Hibernate;
import org.hibernate.JDBCException;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.resource.jdbc.spi.LogicalConnectionImplementor;
import org.jspecify.annotations.Nullable;

import org.springframework.orm.jpa.EntityManagerFactoryUtils;

/**
 * Compares a Hibernate session with the database, and takes over the differences. If
 * there are none, nothing in the session is touched. Entities with a version are left
 * alone: they lose no update, and the caller may have checked their version.
 */
final class HibernateContext {

	/** The most entities to compare. Each costs a row while the lock is held. */
	static final int LIMIT = 1000;

	/** The number of entities, with or without a version, that makes a session large. */
	private static final int LARGE = 500;

	/** The number of refreshes of one large session that causes a warning. */
	private static final int OFTEN = 100;

	private final SessionImplementor session;

	private final PersistenceContext context;

	private final Predicate<EntityKey> due;

	HibernateContext(SessionImplementor session) {
		this(session, (key) -> true);
	}

	/** Creates a context that refreshes only some entities, and their collections. */
	HibernateContext(SessionImplementor session, Predicate<EntityKey> due) {
		this.session = session;
		this.due = due;
		this.context = session.getPersistenceContextInternal();
	}

	/** Returns {@code null} if the entity manager belongs to another provider. */
	static @Nullable HibernateContext of(EntityManager manager) {
		if (!(manager.getDelegate() instanceof SessionImplementor session)) {
			return null;
		}
		// It was not known at startup if the application looks its lock manager up
		HistoryListeners.register(session.getFactory());
		return new HibernateContext(session);
	}

	/**
	 * Returns the {@link #contents()} of an entity manager without preparing a refresh,
	 * or nothing if it belongs to another provider.
	 */
	static List<Object> contentsOf(EntityManager manager) {
		return (manager.getDelegate() instanceof SessionImplementor session) ? new HibernateContext(session).contents()
				: List.of();
	}

	boolean isEmpty() {
		return this.context.getNumberOfManagedEntities() == 0;
	}

	/**
	 * Returns Hibernate's entries of the entities that a refresh would compare, and the
	 * collections. Hibernate creates another entry when it reads an entity again.
	 */
	private List<Object> contents() {
		if (isEmpty()) {
			return List.of();
		}
		List<Object> contents = new ArrayList<>(collections());
		for (Map.Entry<Object, EntityEntry> each : this.context.reentrantSafeEntityEntries()) {
			if (needsRefresh(each.getKey(), each.getValue())) {
				contents.add(each.getValue());
			}
		}
		return contents;
	}

	private boolean needsRefresh(Object entity, EntityEntry entry) {
		return entry.getPersister().isMutable() && !entry.getPersister().isVersioned() && isDue(entity);
	}

	/** Returns whether Hibernate is neither reading a result nor saving entities. */
	boolean isAtRest() {
		return this.context.isLoadFinished() && !isSaving();
	}

	private boolean isSaving() {
		return this.context.isFlushing() || this.context.getCascadeLevel() > 0;
	}

	@Nullable Connection keptConnection() {
		LogicalConnectionImplementor connection = this.session.getJdbcCoordinator().getLogicalConnection();
		return connection.isPhysicallyConnected() ? connection.getPhysicalConnection() : null;
	}

	void refresh(EntityColumnReader rows, SessionCache.Findings findings) {
		if (isEmpty()) {
			return;
		}
		boolean connected = keptConnection() != null;
		RefreshContext refresh = new RefreshContext(this.session, rows, findings);
		try {
			reportCost(refresh);
			refresh(refresh);
		}
		catch (LinkageError ex) {
			refresh.guard().fail(ex);
		}
		catch (RuntimeException ex) {
			if (wasAborted(ex)) {
				// The locked code may begin a transaction of its own
				findings.aborted();
				return;
			}
			// As after any failed read, this marks the transaction for rollback
			RuntimeException converted = this.session.getExceptionConverter().convert(ex);
			RuntimeException translated = EntityManagerFactoryUtils.convertJpaAccessExceptionIfPossible(converted);
			throw (translated != null) ? translated : converted;
		}
		finally {
			refresh.history().forgetConnection();
			if (!connected) {
				// As after any query, the next transaction may need another connection
				this.session.afterOperation(true);
			}
		}
	}

	/** Returns whether PostgreSQL had aborted the transaction before the refresh. */
	private static boolean wasAborted(RuntimeException failure) {
		return failure instanceof JDBCException jdbc && "25P02".equals(jdbc.getSQLState());
	}

	private void reportCost(RefreshContext refresh) {
		int entities = this.context.getNumberOfManagedEntities();
		if (entities >= LARGE) {
			int refreshes = refresh.history().countLargeRefresh();
			// A single lock that follows the loop is not to blame
			if (refreshes % OFTEN == 0) {
				refresh.findings().costly(entities, refreshes);
			}
		}
	}

	private void refresh(RefreshContext refresh) {
		Map<EntityPersister, List<LoadedEntity>> types = new LinkedHashMap<>();
		int count = 0;
		for (Map.Entry<Object, EntityEntry> each : this.context.reentrantSafeEntityEntries()) {
			if (needsRefresh(each.getKey(), each.getValue()) && ++count <= LIMIT) {
				types.computeIfAbsent(each.getValue().getPersister(), (key) -> new ArrayList<>())
					.add(new LoadedEntity(refresh, each.getKey(), each.getValue()));
			}
		}
		if (count > LIMIT) {
			refresh.findings()
				.outdated("its caller's persistence context has more than " + LIMIT + " entities to refresh",
						PersistenceContexts.READ_UNDER_LOCK + ", or give them a @Version");
		}
		else if (isSaving()) {
			if (count > 0) {
				refresh.findings()
					.outdated("it is called while Hibernate saves entities",
							"Call it from a service instead of an entity listener");
			}
		}
		else {
			List<PersistentCollection<?>> collections = collections();
			if (count == 0 && collections.isEmpty()) {
				return;
			}
			if (ReplicaCheck.reachPrimary(this.session)) {
				update(refresh, types, collections);
			}
			else {
				refresh.findings().postpone();
			}
		}
	}

	private void update(RefreshContext refresh, Map<EntityPersister, List<LoadedEntity>> types,
			List<PersistentCollection<?>> collections) {
		List<EntityKey> all = Stream
			.concat(types.values().stream().flatMap(List::stream).map(LoadedEntity::key),
					collections.stream().map((each) -> this.context.getEntry(each.getOwner()).getEntityKey()))
			.toList();
		SkippedEntities skipped = new SkippedEntities(refresh);
		if (refresh.history().knowsOrigins()) {
			refresh.history().forgetConnection();
			collections.removeIf((each) -> skipped.addIfForeign(each.getOwner()));
			types.values().forEach((ofType) -> ofType.removeIf((each) -> skipped.addIfForeign(each.entity())));
			types.values().removeIf(List::isEmpty);
		}
		refresh.findings().covers(all.stream().filter(skipped::isNotSkipped));
		types.forEach((type, ofType) -> new EntityQuery(refresh, type).compare(ofType));
		// The queries have shown which rows are out of sight
		refresh.findings().covers(all.stream().filter(skipped::isNotSkipped));
		List<LoadedEntity> entities = types.values().stream().flatMap(List::stream).toList();
		entities.forEach(LoadedEntity::report);
		refresh.history()
			.ifPostponed((postponed) -> entities.stream()
				.filter((each) -> !refresh.hidden().contains(each.key()))
				.forEach(postponed::compared));
		List<Runnable> updates = compare(refresh, collections);
		List<EntityUpdate> changed = entities.stream()
			.filter(LoadedEntity::differs)
			.map((each) -> new EntityUpdate(refresh, each))
			.toList();
		changed.forEach(EntityUpdate::run);
		updates.forEach(Runnable::run);
		refresh.changes().keySet().forEach((key) -> refresh.refuseIfLate(key, key.getEntityName()));
		new DeletedEntityRemover(refresh).detach();
		refresh.applied().reportTo(refresh.findings());
		changed.forEach(EntityUpdate::callBack);
		skipped.report(all);
	}

	private boolean isDue(@Nullable Object entity) {
		EntityEntry entry = (entity != null) ? this.context.getEntry(entity) : null;
		return entry != null && Hibernate.isInitialized(entity) && entry.isExistsInDatabase()
				&& (entry.getStatus() == Status.MANAGED || entry.getStatus() == Status.READ_ONLY)
				&& this.due.test(entry.getEntityKey());
	}

	/**
	 * Returns the loaded collections that the version of their owner does not protect.
	 */
	private List<PersistentCollection<?>> collections() {
		List<PersistentCollection<?>> collections = new ArrayList<>();
		this.context.forEachCollectionEntry((collection, entry) -> {
			CollectionPersister role = entry.getLoadedPersister();
			if (role != null && collection.wasInitialized() && isDue(collection.getOwner())
					&& role.getOwnerEntityPersister().isMutable()
					&& (role.isInverse() || !role.getOwnerEntityPersister().isVersioned())) {
				collections.add(collection);
			}
		}, false);
		return collections;
	}

	private List<Runnable> compare(RefreshContext refresh, List<PersistentCollection<?>> collections) {
		Map<Group, List<LoadedCollection>> groups = new LinkedHashMap<>();
		for (PersistentCollection<?> each : collections) {
			EntityKey owner = this.context.getEntry(each.getOwner()).getEntityKey();
			CollectionPersister role = refresh.history().role(each);
			if (role != null && refresh.changes().get(owner) != Part.DELETION && !refresh.hidden().contains(owner)) {
				LoadedCollection loaded = new LoadedCollection(refresh, each, role, owner);
				groups.computeIfAbsent(new Group(role, loaded.baseline().filters()), (key) -> new ArrayList<>())
					.add(loaded);
			}
		}
		List<Runnable> updates = new ArrayList<>();
		groups.forEach((group, members) -> updates
			.addAll(new CollectionQuery(refresh, group.role(), group.filters()).compare(members)));
		return updates;
	}

	/** What the collections that one query compares have in common. */
	private record Group(CollectionPersister role, HibernateFilters filters) {

	}

}
