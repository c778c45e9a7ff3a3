package io.quorumlock.spring.reads.jpa;

import java.util.List;
import java.util.Map;

import org.hibernate.engine.spi.EntityKey;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.EntityType;
import org.hibernate.type.ManyToOneType;

/** Compares all entities of one type with their rows, in one query. */
record EntityQuery(Refresh refresh, EntityPersister type) {

	/** Compares the attributes that any of the entities has loaded. */
	void compare(List<LoadedEntity> entities) {
		List<Attribute> attributes = Attribute.allOf(this.type)
			.stream()
			.filter((each) -> !each.type().isCollectionType()
					&& entities.stream().anyMatch((entity) -> Attribute.isFetched(entity.loaded(each))))
			.toList();
		Rows.Query query = new Rows.Query(text(attributes), attributes.stream().map(Attribute::type).toList(),
				Filters.NONE, 0);
		Map<EntityKey, List<Object[]>> found = this.refresh.rows()
			.read(this.refresh.session(), query, entities.stream().map(LoadedEntity::key).toList());
		for (LoadedEntity each : entities) {
			List<Object[]> rows = (found != null) ? found.get(each.key()) : null;
			if (rows == null) {
				each.warnOfChange("it changes a " + this.type.getEntityName() + ", which cannot be read by its ID");
			}
			else if (rows.isEmpty()) {
				each.notFound();
			}
			else {
				for (int i = 0; i < attributes.size(); i++) {
					Object value = rows.get(0)[i + 1];
					each.compare(attributes.get(i), (attributes.get(i).type() instanceof EntityType reference)
							? this.refresh.values(false).key(reference.getAssociatedEntityName(), value) : value);
				}
			}
		}
	}

	private String text(List<Attribute> attributes) {
		StringBuilder columns = new StringBuilder("id(e)");
		StringBuilder joins = new StringBuilder();
		for (int i = 0; i < attributes.size(); i++) {
			String path = "e." + attributes.get(i).path();
			if (!(attributes.get(i).type() instanceof EntityType reference)) {
				columns.append(", ").append(path);
			}
			else if (hasPlainForeignKey(this.refresh, reference)) {
				// id() would apply a restriction of the target, and fk() cannot stand
				// alone
				columns.append(", coalesce(fk(").append(path).append("), null)");
			}
			else {
				columns.append(", id(j").append(i).append(")");
				joins.append(" left join ").append(path).append(" j").append(i);
			}
		}
		return "select " + columns + " from " + this.type.getEntityName() + " e" + joins + " where id(e) in :ids";
	}

	/** Returns whether one column holds the ID of the target, which needs no join. */
	static boolean hasPlainForeignKey(Refresh refresh, EntityType reference) {
		return reference instanceof ManyToOneType && reference.isReferenceToPrimaryKey()
				&& !refresh.values(false)
					.persister(reference.getAssociatedEntityName())
					.getIdentifierType()
					.isComponentType();
	}

}
