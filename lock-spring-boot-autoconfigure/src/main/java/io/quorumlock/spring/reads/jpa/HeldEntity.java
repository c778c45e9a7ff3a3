package io.quorumlock.spring.reads.jpa;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.hibernate.Hibernate;
import org.hibernate.LockMode;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.CompositeType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * An entity in a Hibernate session.
 *
 * @param entry what the session knew about the entity before the refresh
 */
record HeldEntity(SessionImplementor session, Object entity, EntityEntry entry) {

	boolean needsRefresh() {
		return !this.entry.getPersister().isVersioned() && this.entry.getPersister().isMutable() && isStored();
	}

	/**
	 * Returns whether the entity has a LOB, which PostgreSQL reads only in a transaction.
	 */
	boolean hasLob() {
		return hasLob(this.entry.getPersister().getPropertyTypes());
	}

	static boolean hasLob(Type... types) {
		return flatten(types).anyMatch((type) -> type instanceof JdbcMapping column && column.getJdbcType().isLob());
	}

	static boolean hasCollection(Type type) {
		return flatten(type).anyMatch(Type::isCollectionType);
	}

	/** Returns the types, together with the types that are embedded in them. */
	private static Stream<Type> flatten(Type... types) {
		return Stream.of(types)
			.flatMap((type) -> (type instanceof CompositeType embedded)
					? Stream.concat(Stream.of(type), flatten(embedded.getSubtypes())) : Stream.of(type));
	}

	private boolean isStored() {
		return this.entry.isExistsInDatabase() && !this.entry.getStatus().isDeletedOrGone();
	}

	/**
	 * Returns whether the next flush would write the entity. {@code Session.isDirty}
	 * cannot be asked: in Hibernate 6 it runs cascades and callbacks, and in Hibernate 7
	 * it overlooks a new entity on the inverse side of an association.
	 */
	boolean hasPendingChange() {
		if (!isStored()) {
			return this.entry.getStatus() != Status.GONE;
		}
		Object[] loaded = this.entry.getLoadedState();
		if (loaded == null || this.entry.getStatus() == Status.READ_ONLY) {
			return false;
		}
		Object[] current = values();
		Type[] types = this.entry.getPersister().getPropertyTypes();
		for (int i = 0; i < types.length; i++) {
			if (types[i].isAssociationType() && isFetched(loaded[i]) && target(loaded[i]) != target(current[i])) {
				return true;
			}
		}
		return this.entry.getPersister().findDirty(current, loaded, this.entity, this.session) != null;
	}

	/** Returns whether the transaction fails unless the row still had this version. */
	boolean checksVersion(Object version) {
		return !Objects.equals(version, this.entry.getVersion()) || !isStored()
				|| this.entry.getLockMode().greaterThan(LockMode.READ) || hasPendingChange();
	}

	/**
	 * Returns whether the row exists as the session knows it. This query ignores
	 * restrictions such as {@code @SQLRestriction}, and does not read embedded objects.
	 */
	boolean matchesItsRow() {
		EntityPersister persister = this.entry.getPersister();
		Object[] row = persister.getDatabaseSnapshot(this.entry.getId(), this.session);
		if (row == null) {
			return false;
		}
		Object[] values = values();
		int[] modified = persister.findModified(row, values, this.entity, this.session);
		return modified == null || IntStream.of(modified)
			.allMatch((i) -> persister.getPropertyTypes()[i].isComponentType()
					|| StoredValues.isRounded(values[i], row[i]));
	}

	Object[] values() {
		return this.entry.getPersister().getValues(this.entity);
	}

	/** Returns the collections that belong to this entity. */
	List<HeldCollection> own(List<HeldCollection> collections) {
		return collections.stream().filter((each) -> each.belongsTo(this.entity)).toList();
	}

	/** Returns the entities that this one refers to, without loading any. */
	Stream<Object> referredEntities() {
		return associations().filter(Hibernate::isInitialized)
			.map((each) -> (each instanceof Map<?, ?> map) ? map.values() : each)
			.<Object>flatMap((each) -> (each instanceof Collection<?> elements) ? elements.stream() : Stream.of(each))
			.filter(Hibernate::isInitialized)
			.map(Hibernate::unproxy);
	}

	/**
	 * Returns the entities and collections in the attributes, including embedded ones.
	 */
	Stream<Object> associations() {
		return associations(this.entry.getPersister().getPropertyTypes(), values());
	}

	private Stream<Object> associations(Type[] types, Object[] values) {
		return IntStream.range(0, types.length)
			.filter((i) -> values[i] != null && isFetched(values[i]))
			.boxed()
			.flatMap((i) -> {
				if (types[i].isAssociationType()) {
					return Stream.of(values[i]);
				}
				return (types[i] instanceof CompositeType embedded)
						? associations(embedded.getSubtypes(), embedded.getPropertyValues(values[i], this.session))
						: Stream.empty();
			});
	}

	/** Removes the entity from the session, but not its collections. */
	void detach() {
		PersistenceContext context = this.session.getPersistenceContextInternal();
		context.removeEntityHolder(this.entry.getEntityKey());
		context.removeEntry(this.entity);
	}

	/**
	 * Returns {@code false} for a lazy attribute of an enhanced class that is not loaded.
	 */
	static boolean isFetched(@Nullable Object value) {
		return value != LazyPropertyInitializer.UNFETCHED_PROPERTY;
	}

	/**
	 * Returns the entity behind a proxy if it is loaded, and otherwise the value itself.
	 */
	static @Nullable Object target(@Nullable Object value) {
		return Hibernate.isInitialized(value) ? Hibernate.unproxy(value) : value;
	}

}
