package io.quorumlock.spring.reads.jpa;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.hibernate.engine.spi.EntityKey;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.EntityType;
import org.hibernate.type.ManyToOneType;
import org.jspecify.annotations.Nullable;

/** Compares all entities of one type with their rows, in one query. */
record EntityQuery(RefreshContext refresh, EntityPersister type) {

	/** Stands for a reference that is either {@code null} or leads to a hidden row. */
	private static final Object NULL_OR_HIDDEN = new Object();

	/** Compares the attributes that any of the entities has loaded. */
	void compare(List<LoadedEntity> entities) {
		List<EntityAttribute> attributes = loadedAttributes(entities);
		boolean mayFail = this.refresh.hideRows(this.type.getPropertySpaces())
				|| attributes.stream().anyMatch((each) -> isJoined(each) && hidesTargets(each));
		Map<EntityKey, Object[]> rows = read(entities.stream().map(LoadedEntity::key).toList(), attributes, mayFail);
		for (LoadedEntity each : entities) {
			if (rows == null && (mayFail || this.refresh.awaitTenant(this.type.getPropertySpaces()))) {
				each.outOfSight();
			}
			else if (rows == null) {
				each.warnOfChange("it changes a " + this.type.getEntityName() + ", which cannot be read by its ID");
			}
			else {
				compare(each, attributes, rows.get(each.key()));
			}
		}
	}

	/** Compares one entity, and draws no conclusion if its row is missing. */
	Result compareIfFound(LoadedEntity entity) {
		List<EntityAttribute> attributes = loadedAttributes(List.of(entity));
		Map<EntityKey, Object[]> rows = read(List.of(entity.key()), attributes, true);
		if (rows == null || rows.isEmpty()) {
			return (rows != null) ? Result.MISSING : Result.UNREADABLE;
		}
		compare(entity, attributes, rows.get(entity.key()));
		return Result.COMPARED;
	}

	private List<EntityAttribute> loadedAttributes(List<LoadedEntity> entities) {
		return EntityAttribute.allOf(this.type)
			.stream()
			.filter((each) -> !each.type().isCollectionType()
					&& entities.stream().anyMatch((entity) -> EntityAttribute.isFetched(entity.loaded(each))))
			.toList();
	}

	private void compare(LoadedEntity entity, List<EntityAttribute> attributes, Object @Nullable [] row) {
		if (row == null) {
			entity.notFound();
			return;
		}
		for (int i = 0; i < attributes.size(); i++) {
			EntityAttribute attribute = attributes.get(i);
			if (row[i] == NULL_OR_HIDDEN || (isKnown(row[i]) && row[i] != null && hidesTargets(attribute))) {
				compareReference(entity, attribute, isKnown(row[i]) ? row[i] : null);
			}
			else if (isKnown(row[i])) {
				entity.compare(attribute, row[i]);
			}
		}
	}

	/**
	 * A reference to a hidden row is loaded as {@code null}, but its key must stay. So a
	 * change counts only if the new target is in sight, or else the former one.
	 */
	private void compareReference(LoadedEntity entity, EntityAttribute attribute, @Nullable Object stored) {
		StoredValueComparator values = this.refresh.values(false);
		Object held = entity.loaded(attribute);
		if (!EntityAttribute.isFetched(held) || (held == null && stored == null)) {
			return;
		}
		if (values.isSame(attribute.type(), held, stored)
				|| finds(this.refresh, values.keyOf((stored != null) ? stored : held))) {
			entity.compare(attribute, stored);
		}
		else if (hidesTargets(attribute)) {
			this.refresh.outOfSight().add(entity.key());
		}
	}

	/** Returns whether the row of an entity is in sight. */
	static boolean finds(RefreshContext refresh, @Nullable EntityKey entity) {
		return entity != null
				&& new EntityQuery(refresh, entity.getPersister()).readCarefully(entity, List.of()) != null;
	}

	/** Returns {@code false} for a value of a row that says nothing about its column. */
	static boolean isKnown(@Nullable Object value) {
		return value != NULL_OR_HIDDEN && EntityAttribute.isFetched(value);
	}

	/** Reads one row, and returns {@code null} if it is missing or the query fails. */
	Object @Nullable [] readCarefully(EntityKey key, List<EntityAttribute> attributes) {
		Map<EntityKey, Object[]> rows = read(List.of(key), attributes, true);
		return (rows != null) ? rows.get(key) : null;
	}

	/**
	 * Returns the values in each row that is found, with a key in the place of an entity.
	 * @return {@code null} if the rows cannot be read
	 */
	private @Nullable Map<EntityKey, Object[]> read(List<EntityKey> keys, List<EntityAttribute> attributes,
			boolean mayFail) {
		// Only a copy shows what the application's listeners make of a row
		Map<EntityKey, List<Object[]>> columns = this.refresh.shared().callbacks(this.type).beforeLoad() ? null
				: this.refresh.read(RowQuery.of(text(attributes),
						attributes.stream().map(EntityAttribute::type).toList(), HibernateFilters.NONE, 0), keys,
						mayFail);
		Map<EntityKey, List<Object[]>> found = (columns != null) ? columns
				: this.refresh.read(RowQuery.ofCopies(this.type, null, HibernateFilters.NONE), keys, mayFail);
		if (found == null) {
			return null;
		}
		Map<EntityKey, Object[]> values = new HashMap<>();
		found.forEach((key, rows) -> {
			if (!rows.isEmpty()) {
				values.put(key, values(attributes, rows.get(0), (columns != null) ? null : (Object[]) rows.get(0)[1]));
			}
		});
		return values;
	}

	private Object[] values(List<EntityAttribute> attributes, Object[] row, Object @Nullable [] copy) {
		List<@Nullable Object> values = new ArrayList<>();
		for (int i = 0; i < attributes.size(); i++) {
			EntityAttribute attribute = attributes.get(i);
			Object value = (copy != null) ? attribute.in(copy) : row[i + 1];
			if (copy == null && attribute.type() instanceof EntityType reference) {
				value = this.refresh.values(false).key(reference.getAssociatedEntityName(), value);
			}
			// A join takes a hidden target for none
			boolean mayBeHidden = value == null && (copy != null || isJoined(attribute)) && (hidesTargets(attribute)
					|| (attribute.type() instanceof ManyToOneType reference && (target(reference).hasWhereRestrictions()
							|| target(reference).getSoftDeleteMapping() != null)));
			values.add(mayBeHidden ? NULL_OR_HIDDEN : value);
		}
		return values.toArray();
	}

	private boolean isJoined(EntityAttribute attribute) {
		return attribute.type() instanceof EntityType reference && !hasPlainForeignKey(reference);
	}

	private boolean hidesTargets(EntityAttribute attribute) {
		return attribute.type() instanceof EntityType reference
				&& this.refresh.hideRows(target(reference).getPropertySpaces());
	}

	private String text(List<EntityAttribute> attributes) {
		StringBuilder columns = new StringBuilder("id(e)");
		StringBuilder joins = new StringBuilder();
		for (int i = 0; i < attributes.size(); i++) {
			String path = "e." + attributes.get(i).path();
			if (!(attributes.get(i).type() instanceof EntityType reference)) {
				columns.append(", ").append(path);
			}
			else if (hasPlainForeignKey(reference)) {
				// id() would apply the target's restriction. fk() cannot stand
				// alone, and does not know the type of a generic ID
				Class<?> id = target(reference).getIdentifierType().getReturnedClass();
				columns.append((id == Long.class || id == Integer.class)
						? ", cast(fk(" + path + ") as " + id.getSimpleName() + ")"
						: ", coalesce(fk(" + path + "), null)");
			}
			else {
				columns.append(", id(j").append(i).append(")");
				joins.append(" left join ").append(path).append(" j").append(i);
			}
		}
		return "select " + columns + " from " + this.type.getEntityName() + " e" + joins + " where id(e) in :ids";
	}

	/** Returns whether one column holds the ID of the target, which needs no join. */
	private boolean hasPlainForeignKey(EntityType reference) {
		return reference instanceof ManyToOneType && reference.isReferenceToPrimaryKey()
				&& !target(reference).getIdentifierType().isComponentType();
	}

	private EntityPersister target(EntityType reference) {
		return this.refresh.values(false).persister(reference.getAssociatedEntityName());
	}

	/** What has become of the attempt to compare an entity. */
	enum Result {

		COMPARED, MISSING, UNREADABLE

	}

}
