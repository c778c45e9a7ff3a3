package io.quorumlock.spring.reads.jpa;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.spring.reads.SessionCache;
import io.quorumlock.spring.reads.jpa.SessionHistory.Change;
import io.quorumlock.spring.reads.jpa.SessionHistory.Part;
import jakarta.persistence.OptimisticLockException;
import org.hibernate.LockMode;
import org.hibernate.SessionEventListener;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

import org.springframework.orm.ObjectOptimisticLockingFailureException;

/**
 * What the steps of one refresh share. It tells the session's own work from that of other
 * holders, and watches the objects that the refresh has taken out of the session.
 *
 * @param changes what other holders have changed of each entity, as far as it is known
 * @param hidden the entities whose rows a restriction or a policy hides from the refresh
 * @param outOfSight the entities that have rows which another transaction may see
 * @param rechecked the tables for which this refresh has asked the catalog again
 * @param sources the place in which this refresh has found the tables that have changed
 * @param applied what this refresh has changed in the session
 */
record RefreshContext(SessionImplementor session, SessionHistory history, FactoryHistory shared,
		EntityColumnReader rows, SessionCache.Findings findings, Map<EntityKey, Part> changes, Set<EntityKey> hidden,
		Set<EntityKey> outOfSight, Set<List<String>> rechecked, Map<List<String>, Place> sources,
		PartialRefreshGuard guard, AppliedChanges applied) {

	RefreshContext(SessionImplementor session, EntityColumnReader rows, SessionCache.Findings findings) {
		this(session, SessionHistory.of(session), FactoryHistory.of(session.getFactory()), rows, findings,
				new HashMap<>(), new HashSet<>(), new HashSet<>(), new HashSet<>(), new HashMap<>(),
				SessionHistory.of(session).guardForNextRefresh(), new AppliedChanges());
	}

	PersistenceContext context() {
		return this.session.getPersistenceContextInternal();
	}

	StoredValueComparator values(boolean written) {
		return new StoredValueComparator(this.session, written ? this.rows.tables() : null);
	}

	/**
	 * Reads rows.
	 * @param mayFail whether the query can fail for want of a tenant
	 * @return {@code null} if the query does not fit the database
	 */
	@Nullable Map<EntityKey, List<Object[]>> read(RowQuery query, List<EntityKey> keys, boolean mayFail) {
		return this.rows.read(this.session, query, keys, mayFail);
	}

	boolean hideRows(String[] tables) {
		return this.shared.tables().hideRows(this.session, tables);
	}

	/** Does not rely on an old answer, because rows are missing from these tables. */
	boolean hideRowsNow(String[] tables) {
		if (this.rechecked.add(List.of(tables))) {
			this.shared.tables().askAgain(this.session, tables);
		}
		return hideRows(tables);
	}

	/** Returns whether tables that cannot be read may be waiting for their tenant. */
	boolean awaitTenant(String[] tables) {
		return hideRowsNow(tables) || this.shared.tables().dependOnSchema(this.session, tables);
	}

	@Nullable EntityEntry entry(EntityKey key) {
		Object entity = context().getEntity(key);
		return (entity != null) ? context().getEntry(entity) : null;
	}

	/** Returns whether the session has written a part of an entity after a time. */
	boolean wrote(EntityKey entity, Change what, long since) {
		long time = this.history.timeOf(entity, what);
		if (time == 0 && (what == Part.ROW || what == Part.FOREIGN_KEY)) {
			// Hibernate inserts an entity with an identity column before the flush
			EntityEntry entry = entry(entity);
			return entry != null && this.history.timeOf(entity, Part.ROW) == 0 && entry.getLockMode() == LockMode.WRITE;
		}
		return time > since;
	}

	/** Returns whether another holder has changed a part of an entity. */
	boolean isChanged(EntityKey entity, Part part) {
		Part changed = this.changes.get(entity);
		if (changed != null) {
			return changed.compareTo(part) >= 0;
		}
		EntityEntry entry = entry(entity);
		return entry != null && entry.getPersister().isVersioned() && entry.isExistsInDatabase() && !Objects
			.equals(entry.getVersion(), entry.getPersister().getCurrentVersion(entry.getId(), this.session));
	}

	void outdated(String reason) {
		this.findings.outdated(reason, PersistenceContexts.READ_UNDER_LOCK);
	}

	/**
	 * Reports that the session was outdated if an entity or a collection has changed at
	 * the commit. The condition is kept until then, so it must not refer to this refresh.
	 */
	void outdatedIfChanged(Object item, BooleanSupplier changed, String reason) {
		PartialRefreshGuard failures = this.guard;
		PersistenceContext context = context();
		BooleanSupplier cached = () -> (item instanceof PersistentCollection<?> collection)
				? context.getCollectionEntry(collection) != null : context.getEntry(item) != null;
		this.findings.outdatedIfChanged(new SessionCache.Watch(item, () -> failures.holds(changed), cached), reason,
				PersistenceContexts.READ_UNDER_LOCK);
	}

	/** Tests a condition that the refresh has left for later. */
	boolean holds(BooleanSupplier condition) {
		return this.guard.holds(condition);
	}

	/**
	 * Reports a change of another holder that cannot be taken over. The caller may mean
	 * to overwrite it, but a locked method that has run before its refresh does not.
	 */
	void conflict(String reason, EntityKey entity, String name) {
		if (!refuseIfLate(entity, name)) {
			outdated(reason);
		}
	}

	/**
	 * Fails the writes of a method that has begun before its refresh.
	 * @return whether the refresh is that late
	 */
	boolean refuseIfLate(EntityKey entity, String name) {
		String reason = "another holder has changed a " + name + ", which could not be refreshed when the method "
				+ "began, on a connection to a replica or without its tenant";
		String remedy = "Choose the database or the tenant before the method runs, and make the method "
				+ "@Transactional, without readOnly";
		return this.findings.refuseIfLate(entity, reason, remedy,
				(message) -> new ObjectOptimisticLockingFailureException(name, entity.getIdentifier(), message, null));
	}

	/** Returns whether an attribute of an entity changes from now on. */
	BooleanSupplier watch(Object entity, EntityPersister type) {
		Type[] types = type.getPropertyTypes();
		Object[] before = type.getValues(entity);
		BooleanSupplier[] watches = new BooleanSupplier[types.length];
		for (int i = 0; i < types.length; i++) {
			int position = i;
			watches[i] = watch(types[i], before[i], () -> type.getValue(entity, position));
		}
		return () -> Stream.of(watches).anyMatch(BooleanSupplier::getAsBoolean);
	}

	private BooleanSupplier watch(Type type, @Nullable Object before, Supplier<@Nullable Object> current) {
		if (!EntityAttribute.isFetched(before)) {
			return () -> false;
		}
		Object copy = type.deepCopy(before, this.session.getFactory());
		// A value that does not even equal its copy cannot be watched
		StoredValueComparator values = values(false);
		boolean comparable = values.isUnchanged(type, copy, before);
		return () -> comparable && !values.isUnchanged(type, copy, current.get());
	}

	/** Refuses a change to a value that its entity no longer refers to. */
	void refuseChange(Type type, @Nullable Object former, String name, Object id) {
		if (former != null && type.isMutable() && !type.isAssociationType()) {
			refuse(watch(type, former, () -> former), name, id);
		}
	}

	/**
	 * Fails the first flush or commit after a change that Hibernate would not save, in
	 * whichever transaction that happens. It fails only once, so that the application can
	 * read the data again and retry.
	 */
	void refuse(BooleanSupplier changed, String name, Object id) {
		refuse(changed, name, id, "A change to " + name + " cannot be saved, because the object was outdated when the "
				+ "lock was taken. Read it again in the locked method");
	}

	/** Does the same with another message. */
	void refuse(BooleanSupplier changed, String name, Object id, String message) {
		AtomicBoolean failed = new AtomicBoolean();
		BooleanSupplier fails = () -> !failed.get() && holds(changed) && !failed.getAndSet(true);
		// Hibernate does not flush a session that has become empty
		this.findings.addCheck(() -> {
			if (fails.getAsBoolean()) {
				throw new ObjectOptimisticLockingFailureException(name, id, message, null);
			}
		});
		this.session.addEventListeners(new SessionEventListener() {

			@Override
			public void flushStart() {
				if (fails.getAsBoolean()) {
					throw new OptimisticLockException(message);
				}
			}

		});
	}

}
