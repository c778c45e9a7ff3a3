package io.quorumlock.spring.reads.jpa;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.hibernate.Hibernate;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.proxy.HibernateProxy;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether an entity is outdated because its callbacks could not run again. Only
 * the callbacks know what they derive from a row, so they run on a freshly loaded copy in
 * another session, and the entity is compared with that copy.
 *
 * @param attributes those of the entity that the callbacks may have to set again
 */
record CallbackCheck(RefreshContext refresh, LoadedEntity loaded, Collection<EntityAttribute> attributes) {

	/** Also returns {@code true} if no copy can be loaded. */
	boolean isOutdated() {
		RowQuery query = RowQuery.aboutCopies(type(),
				(session, copy) -> differsInAttribute(copy) || differsInField(session, copy));
		Map<EntityKey, List<Object[]>> answers = this.refresh.read(query, List.of(this.loaded.key()), true);
		return answers == null
				|| answers.values().stream().flatMap(List::stream).noneMatch((row) -> row[1].equals(false));
	}

	private boolean differsInAttribute(Object copy) {
		Object[] fresh = type().getValues(copy);
		return this.attributes.stream().anyMatch((each) -> {
			Object value = each.in(fresh);
			Object current = this.loaded.current(each);
			// An embedded object can have transient fields too
			return EntityAttribute.isFetched(value) && EntityAttribute.isFetched(current)
					&& !(each.type().isComponentType() ? areEqual(current, value)
							: this.refresh.values(true).isSame(each.type(), each.mapping(), current, value));
		});
	}

	/**
	 * A field is outdated if the callbacks now give it another value than it had after
	 * the last load or flush, and the entity does not have that value anyway. A field in
	 * which two new objects differ, such as a monitor, tells nothing.
	 */
	private boolean differsInField(SessionImplementor session, Object copy) {
		TransientFields fields = this.refresh.shared().callbacks(type()).fields();
		List<@Nullable Object> fresh = fields.read(copy);
		List<@Nullable Object> current = fields.read(this.loaded.entity());
		List<@Nullable Object> initial = fields.read(type().instantiate(null, session));
		List<@Nullable Object> initialAgain = fields.read(type().instantiate(null, session));
		CallbackEffect effect = this.loaded.effect();
		List<@Nullable Object> former = (effect != null) ? effect.derived() : null;
		return IntStream.range(0, fresh.size())
			.anyMatch((i) -> !areEqual(current.get(i), fresh.get(i))
					&& (former == null || !areEqual(former.get(i), fresh.get(i)))
					&& areEqual(initial.get(i), initialAgain.get(i)));
	}

	private boolean areEqual(@Nullable Object first, @Nullable Object second) {
		return ObjectTrees.areEqual(first, second, this::keyInsteadOfEntity);
	}

	/** The copy refers to other objects for the same entities. */
	private Object keyInsteadOfEntity(Object value) {
		boolean isEntity = value instanceof HibernateProxy
				|| type().getFactory().getMappingMetamodel().isEntityClass(value.getClass());
		EntityKey key = isEntity ? this.refresh.values(false).keyOf(value) : null;
		if (key != null) {
			return List.of(key.getPersister().getRootEntityName(), key.getIdentifier());
		}
		return Hibernate.isInitialized(value) ? value : "a collection that is not loaded";
	}

	private EntityPersister type() {
		return this.loaded.entry().getPersister();
	}

}
