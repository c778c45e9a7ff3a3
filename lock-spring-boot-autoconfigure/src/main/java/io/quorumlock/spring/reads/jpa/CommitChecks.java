package io.quorumlock.spring.reads.jpa;

import java.util.List;
import java.util.function.BooleanSupplier;

import io.quorumlock.spring.reads.SessionCache;
import org.hibernate.LockMode;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

import org.springframework.orm.ObjectOptimisticLockingFailureException;

/**
 * Watches the objects that a refresh has replaced or left alone. The application may
 * still refer to them, and whether that does harm is known only when it commits.
 */
record CommitChecks(SessionImplementor session, SessionCache.Findings findings) {

	/** Fails the commit of a change to a deleted entity, which Hibernate would ignore. */
	void deleted(HeldEntity entity, List<HeldCollection> own) {
		failIf(() -> entity.hasPendingChange() || own.stream().anyMatch(HeldCollection::wasModified),
				entity.entry().getEntityName(), entity.entry().getId());
	}

	/** Fails the commit of a change to a value that its entity no longer refers to. */
	void replaced(Type type, @Nullable Object value, String path, Object id) {
		if (type.isMutable() && !type.isAssociationType() && !HeldEntity.hasLob(type)) {
			Object copy = type.deepCopy(value, this.session.getFactory());
			// A value without an equals method cannot be watched
			if (type.isSame(value, copy)) {
				failIf(() -> !type.isSame(value, copy), path, id);
			}
		}
	}

	/** Fails the commit of a change to a collection that Hibernate no longer saves. */
	void replaced(HeldCollection former, HeldCollection current) {
		String role = former.persister().getRole();
		List<Object> original = former.elements();
		failIf(() -> former.hasUnsavedChange(original), role, former.key());
		original.forEach((each) -> replaced(former.elementType(), each, role, former.key()));
		if (former.without(current).isEmpty()) {
			grown(current, current.without(former));
		}
	}

	/**
	 * Hibernate does not record whether a query has fetched only a part of a collection.
	 * The rest of such a collection looks as if another holder had just added it.
	 */
	private void grown(HeldCollection collection, List<Object> added) {
		this.findings.addCheck(() -> {
			if (!collection.stillHas(added)) {
				this.findings.warn("has removed elements of " + collection.persister().getRole() + " that its caller "
						+ "had not loaded. That is correct if they were added meanwhile. If the caller fetches only a "
						+ "part of the collection on purpose, query those elements instead, because a lock refreshes "
						+ "the whole collection");
			}
		});
	}

	/**
	 * Warns of a change to a collection that neither the refresh nor the version of its
	 * owner protects. This sends no statement.
	 */
	void ofVersionedOwner(HeldCollection collection) {
		Object entity = collection.collection().getOwner();
		EntityEntry entry = this.session.getPersistenceContextInternal().getEntry(entity);
		if (entry == null || !entry.getPersister().isVersioned() || entry.getLockMode().greaterThan(LockMode.READ)) {
			return;
		}
		HeldEntity owner = new HeldEntity(this.session, entity, entry);
		Object version = entry.getVersion();
		List<Object> elements = collection.elements();
		this.findings.outdatedIf(
				() -> (collection.elements().size() != elements.size() || !collection.stillHas(elements))
						&& !owner.checksVersion(version),
				"it changes " + collection.persister().getRole()
						+ ", a mappedBy collection that the @Version of its owner does not protect",
				PersistenceContexts.READ_UNDER_LOCK + ", or lock the owner with OPTIMISTIC_FORCE_INCREMENT");
	}

	private void failIf(BooleanSupplier changed, String name, Object id) {
		this.findings.addCheck(() -> {
			if (changed.getAsBoolean()) {
				throw new ObjectOptimisticLockingFailureException(name, id, "A change to " + name + " cannot be saved, "
						+ "because the object was outdated when the lock was taken. Read it again in the locked method",
						null);
			}
		});
	}

}
