package io.quorumlock.spring.reads.jpa;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.quorumlock.spring.reads.SessionCache;
import jakarta.persistence.EntityManager;
import org.hibernate.Hibernate;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.exception.SQLGrammarException;
import org.hibernate.resource.jdbc.spi.LogicalConnectionImplementor;
import org.jspecify.annotations.Nullable;

import org.springframework.orm.jpa.EntityManagerFactoryUtils;

/**
 * Decides which entities of a Hibernate session are refreshed, and whether that is safe.
 * Entities with a version are left alone: they lose no update, and the caller may have
 * checked their version.
 */
final class HibernateContext {

	/** The most entities to refresh. Each costs a statement while the lock is held. */
	static final int LIMIT = 100;

	private static final int MANY_RELOADS = 1000;

	/** The property in which a session counts its reloads. */
	private static final String RELOADS = "io.quorumlock.reloads";

	private final SessionImplementor session;

	private final PersistenceContext context;

	private HibernateContext(SessionImplementor session) {
		this.session = session;
		this.context = session.getPersistenceContextInternal();
	}

	/** Returns {@code null} if the entity manager belongs to another provider. */
	static @Nullable HibernateContext of(EntityManager manager) {
		return (manager.getDelegate() instanceof SessionImplementor session) ? new HibernateContext(session) : null;
	}

	boolean isEmpty() {
		return this.context.getNumberOfManagedEntities() == 0;
	}

	@Nullable Connection keptConnection() {
		LogicalConnectionImplementor connection = this.session.getJdbcCoordinator().getLogicalConnection();
		return connection.isPhysicallyConnected() ? connection.getPhysicalConnection() : null;
	}

	void refresh(ReadableTypes types, SessionCache.Findings findings) {
		CommitChecks checks = new CommitChecks(this.session, findings);
		List<HeldCollection> collections = HeldCollection.allOf(this.session);
		collections.stream().filter(HeldCollection::isLoadedInverse).limit(LIMIT).forEach(checks::ofVersionedOwner);
		List<HeldEntity> outdated = entities().filter(HeldEntity::needsRefresh).limit(LIMIT + 1L).toList();
		if (outdated.isEmpty()) {
			return;
		}
		if (outdated.size() > LIMIT) {
			findings.outdated("its caller's persistence context has more than " + LIMIT + " entities to refresh",
					PersistenceContexts.READ_UNDER_LOCK + ", or give them a @Version");
			return;
		}
		if (this.context.isFlushing() || this.context.getCascadeLevel() > 0 || !this.context.isLoadFinished()) {
			findings.outdated("it is called while Hibernate loads or saves entities",
					"Call it from a service instead of an entity listener");
		}
		else if (entities().anyMatch(HeldEntity::hasPendingChange) || HeldCollection.isAnyNew(this.session, collections)
				|| collections.stream().anyMatch(HeldCollection::hasPendingChange)) {
			findings.outdated("its caller's persistence context has a pending change, which a refresh could discard",
					PersistenceContexts.READ_UNDER_LOCK + ", or flush the change before the call. If this is reported "
							+ "directly after a flush, Hibernate always considers an attribute dirty, such as a JSON "
							+ "map or a set of embeddables without equals()");
		}
		else if (collections.stream().anyMatch(HeldCollection::isArray)) {
			findings.outdated("an entity maps a collection as an array, which cannot be refreshed",
					PersistenceContexts.READ_UNDER_LOCK + ", or map the collection as a List");
		}
		else if (collections.stream().anyMatch(HeldCollection::hasSetter)) {
			findings.outdated("an entity maps a collection with property access, whose setter could discard elements",
					PersistenceContexts.READ_UNDER_LOCK + ", or map the collection with field access");
		}
		else if (!this.session.isTransactionInProgress() && outdated.stream().anyMatch(HeldEntity::hasLob)) {
			findings.outdated("an entity has a LOB, which is refreshed only in a transaction",
					PersistenceContexts.READ_UNDER_LOCK + ", or make the method @Transactional");
		}
		else {
			count(outdated.size(), findings);
			List<HeldEntity> deleted = reload(outdated, collections, types, findings);
			HeldCollection.allOf(this.session).forEach(HeldCollection::rehash);
			if (isAnyReferredTo(deleted)) {
				findings.outdated("an entity has been deleted, but another one, such as one with a @Version, still "
						+ "refers to it", PersistenceContexts.READ_UNDER_LOCK);
			}
			else {
				deleted.forEach((entity) -> detach(entity, collections, checks));
			}
		}
	}

	/**
	 * Warns of a loop over entities, whose cost grows with the square of their number.
	 */
	private void count(int entities, SessionCache.Findings findings) {
		long total = entities + ((this.session.getProperties().get(RELOADS) instanceof Long before) ? before : 0);
		this.session.setProperty(RELOADS, total);
		if (total > MANY_RELOADS) {
			findings.warn("is slow, because locks have refreshed the entities of its caller's persistence context more "
					+ "than " + MANY_RELOADS + " times. In a loop, pass IDs and clear the EntityManager after each "
					+ "call, or lock all keys in one call around the loop");
		}
	}

	private Stream<HeldEntity> entities() {
		return Stream.of(this.context.reentrantSafeEntityEntries())
			.filter((each) -> Hibernate.isInitialized(each.getKey()))
			.map((each) -> new HeldEntity(this.session, each.getKey(), each.getValue()));
	}

	/** Returns the entities whose rows no longer exist. */
	private List<HeldEntity> reload(List<HeldEntity> entities, List<HeldCollection> collections, ReadableTypes types,
			SessionCache.Findings findings) {
		List<HeldEntity> deleted = new ArrayList<>();
		Map<String, Boolean> readable = new HashMap<>();
		try {
			for (HeldEntity entity : entities) {
				if (!readable.computeIfAbsent(entity.entry().getEntityName(), (name) -> types.includes(entity))) {
					findings.outdated("a " + entity.entry().getEntityName() + " cannot be read by its ID",
							"If the entity only maps the result of a query, mark it as @Immutable");
				}
				else if (!new EntityReload(entity, entity.own(collections), findings).run()) {
					deleted.add(entity);
				}
			}
			return deleted;
		}
		catch (RuntimeException ex) {
			if (ex instanceof SQLGrammarException) {
				findings.warn("has failed while its lock refreshed the caller's entities. If one of them only maps the "
						+ "result of a query, mark it as @Immutable, or set 'lock.refresh-entities' to false. The "
						+ "exception of the call shows the statement, whose table may lack a column that the entity "
						+ "maps");
			}
			// As after any failed read, this marks the transaction for rollback
			RuntimeException converted = this.session.getExceptionConverter().convert(ex);
			RuntimeException translated = EntityManagerFactoryUtils.convertJpaAccessExceptionIfPossible(converted);
			throw (translated != null) ? translated : converted;
		}
	}

	/**
	 * Returns whether a remaining entity refers to a deleted one. If the deleted entity
	 * were detached, the next flush would fail or insert it again.
	 */
	private boolean isAnyReferredTo(List<HeldEntity> deleted) {
		Set<Object> gone = Collections.newSetFromMap(new IdentityHashMap<>());
		deleted.forEach((each) -> gone.add(each.entity()));
		return !gone.isEmpty() && entities().filter((each) -> !gone.contains(each.entity()))
			.flatMap(HeldEntity::referredEntities)
			.anyMatch(gone::contains);
	}

	/**
	 * Removes a deleted entity from the session, so that the method does not find it.
	 * {@code Session.detach} would cascade to entities that still exist.
	 */
	private void detach(HeldEntity deleted, List<HeldCollection> collections, CommitChecks checks) {
		List<HeldCollection> own = deleted.own(collections);
		own.forEach(HeldCollection::detach);
		deleted.detach();
		checks.deleted(deleted, own);
	}

}
