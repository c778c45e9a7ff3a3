package io.quorumlock.spring.reads.jpa;

import java.sql.Blob;
import java.sql.Clob;
import java.util.List;

import io.quorumlock.spring.reads.SessionCache;
import org.hibernate.Hibernate;
import org.hibernate.LockMode;
import org.hibernate.bytecode.enhance.spi.interceptor.LazyAttributeLoadingInterceptor;
import org.hibernate.bytecode.spi.BytecodeEnhancementMetadata;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.Type;

/**
 * Reads the current state of one entity into the object that the caller already has.
 * <p>
 * The caller has not asked for this, so it must notice nothing if the data is unchanged.
 * That rules out {@code Session.refresh}, which does all of the following:
 * <ul>
 * <li>It cascades to entities with a version, and loads lazy collections of any size.
 * <li>It replaces the proxy, the collections and the embedded objects, to which the
 * caller may still refer.
 * <li>It marks the transaction for rollback if the row has been deleted.
 * </ul>
 * <p>
 * This class takes only the central step of a refresh: it removes the entity from the
 * session, and lets Hibernate load the row into the same object. Hibernate then gives the
 * entity the collections that the session has for it.
 */
final class EntityReload {

	private final SessionImplementor session;

	private final PersistenceContext context;

	private final HeldEntity held;

	private final EntityPersister persister;

	private final List<HeldCollection> collections;

	private final SessionCache.Findings findings;

	private final CommitChecks checks;

	EntityReload(HeldEntity held, List<HeldCollection> collections, SessionCache.Findings findings) {
		this.session = held.session();
		this.findings = findings;
		this.checks = new CommitChecks(this.session, findings);
		this.context = this.session.getPersistenceContextInternal();
		this.held = held;
		this.persister = held.entry().getPersister();
		this.collections = collections;
	}

	/**
	 * Reloads the entity. If that fails, the entity stays in the session as it was.
	 * @return {@code false} if the row no longer exists
	 */
	boolean run() {
		Object[] before = this.held.values();
		// The query that has found the entity may no longer find it
		this.context.getBatchFetchQueue().removeSubselect(this.held.entry().getEntityKey());
		List<HeldCollection> current = this.collections.stream().map(HeldCollection::current).toList();
		if (!load(current)) {
			return wasAlreadyHidden();
		}
		keepWhatTheCallerHas(before);
		for (int i = 0; i < current.size(); i++) {
			if (current.get(i).collection() != this.collections.get(i).collection()) {
				this.checks.replaced(this.collections.get(i), current.get(i));
			}
		}
		// A flush would delete the rows of a collection that no entity refers to
		current.stream()
			.filter((each) -> this.held.associations().noneMatch((value) -> value == each.collection()))
			.forEach(HeldCollection::detach);
		return true;
	}

	/**
	 * A hidden row that has changed counts as deleted. If it is unchanged, the caller has
	 * probably hidden it itself, or has found it with a native query.
	 */
	private boolean wasAlreadyHidden() {
		boolean unchanged = this.held.matchesItsRow();
		if (unchanged) {
			this.findings.outdated("a restriction hides the row of a " + this.persister.getEntityName(),
					PersistenceContexts.READ_UNDER_LOCK);
		}
		return unchanged;
	}

	private boolean load(List<HeldCollection> current) {
		Object entity = this.held.entity();
		EntityEntry entry = this.held.entry();
		Object proxy = this.context.getProxy(entry.getEntityKey());
		boolean found = false;
		replace(this.collections, current);
		this.held.detach();
		try {
			found = this.persister.load(entry.getId(), entity, LockMode.NONE, this.session) != null;
		}
		finally {
			if (!found) {
				replace(current, this.collections);
				this.held.detach();
				this.context.addEntity(entity, entry.getStatus(), entry.getLoadedState(), entry.getEntityKey(), null,
						entry.getLockMode(), true, this.persister, false);
			}
			if (proxy != null) {
				this.context.addProxy(entry.getEntityKey(), proxy);
			}
		}
		this.context.getEntry(entity).setLockMode(entry.getLockMode());
		this.context.setReadOnly(entity, entry.isReadOnly());
		return found;
	}

	private static void replace(List<HeldCollection> former, List<HeldCollection> next) {
		for (int i = 0; i < former.size(); i++) {
			former.get(i).replaceBy(next.get(i));
		}
	}

	/**
	 * Loads what was loaded before, because the caller may use it after the session has
	 * ended. Also puts back mutable values that are unchanged, such as embedded objects,
	 * because the caller may still change them.
	 */
	private void keepWhatTheCallerHas(Object[] before) {
		Object entity = this.held.entity();
		reloadLazyAttributes(before);
		Object[] after = this.held.values();
		Type[] types = this.persister.getPropertyTypes();
		for (int i = 0; i < types.length; i++) {
			if (before[i] == after[i] || !HeldEntity.isFetched(before[i]) || !HeldEntity.isFetched(after[i])) {
				continue;
			}
			boolean same = StoredValues.isSame(types[i], before[i], after[i]);
			if (!same && this.held.entry().isReadOnly() && !HeldEntity.hasCollection(types[i])
					&& !(before[i] instanceof Blob || before[i] instanceof Clob)) {
				// Without a loaded state, nothing tells whether the caller made the
				// change
				this.persister.setValue(entity, i, before[i]);
				this.findings.outdated("a read-only " + this.persister.getEntityName() + " differs from its row",
						PersistenceContexts.READ_UNDER_LOCK + ", or load them without a read-only transaction or hint");
			}
			else if (types[i].isEntityType() && Hibernate.isInitialized(before[i])) {
				Hibernate.initialize(after[i]);
			}
			else if (!same) {
				this.checks.replaced(types[i], before[i],
						this.persister.getEntityName() + "." + this.persister.getPropertyNames()[i],
						this.held.entry().getId());
			}
			else if (types[i].isMutable()) {
				putBack(i, before[i]);
			}
		}
	}

	/** Restores an unchanged value, without letting a rounded time cause an update. */
	private void putBack(int attribute, Object value) {
		this.persister.setValue(this.held.entity(), attribute, value);
		Object[] loaded = this.context.getEntry(this.held.entity()).getLoadedState();
		if (loaded != null) {
			loaded[attribute] = this.persister.getPropertyTypes()[attribute].deepCopy(value, this.session.getFactory());
		}
	}

	/** Reloads the attributes that an enhanced class has loaded on demand. */
	private void reloadLazyAttributes(Object[] before) {
		BytecodeEnhancementMetadata enhancement = this.persister.getBytecodeEnhancementMetadata();
		Object entity = this.held.entity();
		LazyAttributeLoadingInterceptor lazy = enhancement.isEnhancedForLazyLoading()
				? enhancement.extractInterceptor(entity) : null;
		if (lazy == null) {
			return;
		}
		lazy.clearInitializedLazyFields();
		String[] names = this.persister.getPropertyNames();
		for (int i = 0; i < names.length; i++) {
			if (HeldEntity.isFetched(before[i]) && !lazy.isAttributeLoaded(names[i])) {
				lazy.fetchAttribute(entity, names[i]);
				lazy.attributeInitialized(names[i]);
			}
		}
	}

}
