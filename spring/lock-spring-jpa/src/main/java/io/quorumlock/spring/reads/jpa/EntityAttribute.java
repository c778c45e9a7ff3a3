package io.quorumlock.spring.reads.jpa;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.hibernate.Hibernate;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.EmbeddableValuedModelPart;
import org.hibernate.metamodel.mapping.ModelPart;
import org.hibernate.metamodel.mapping.ModelPartContainer;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.ComponentType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * An attribute of an entity. An embedded object counts as one attribute, unless it has
 * associations, in which case each of its own attributes does.
 *
 * @param path the name in a query, such as {@code address.country}
 * @param mapping names its columns
 * @param position the index among the attributes of the entity or the embedded object
 * @param parent the embedded object that has this attribute, if there is one
 */
record EntityAttribute(String path, Type type, @Nullable ModelPart mapping, int position,
		@Nullable EntityAttribute parent) {

	static List<EntityAttribute> allOf(EntityPersister type) {
		List<EntityAttribute> all = new ArrayList<>();
		add(type.getPropertyNames(), type.getPropertyTypes(), type, null, all);
		return all;
	}

	private static void add(String[] names, Type[] types, @Nullable ModelPart owner, @Nullable EntityAttribute parent,
			List<EntityAttribute> all) {
		for (int i = 0; i < names.length; i++) {
			EntityAttribute attribute = new EntityAttribute((parent != null) ? parent.path + "." + names[i] : names[i],
					types[i], mapping(owner, names[i]), i, parent);
			// Hibernate adds attributes for an @IdClass, and for what a collection writes
			if (names[i].startsWith("_") && (names[i].endsWith("Backref") || names[i].endsWith("identifierMapper"))) {
				continue;
			}
			if (types[i] instanceof ComponentType embedded && leaves(embedded).anyMatch(Type::isAssociationType)) {
				add(embedded.getPropertyNames(), embedded.getSubtypes(), attribute.mapping, attribute, all);
			}
			else {
				all.add(attribute);
			}
		}
	}

	/** Returns a type, or the types that are embedded in it. */
	static Stream<Type> leaves(Type type) {
		return (type instanceof ComponentType embedded)
				? Stream.of(embedded.getSubtypes()).flatMap(EntityAttribute::leaves) : Stream.of(type);
	}

	/** Returns the entities and collections in a state, including embedded ones. */
	static Stream<Object> associations(Type[] types, Object[] values) {
		return IntStream.range(0, types.length)
			.filter((i) -> values[i] != null && isFetched(values[i]))
			.boxed()
			.flatMap((i) -> (types[i] instanceof ComponentType embedded)
					? associations(embedded.getSubtypes(), embedded.getPropertyValues(values[i]))
					: Stream.of(values[i]).filter((value) -> types[i].isAssociationType()));
	}

	/**
	 * Returns the loaded entities to which an entity refers, also through collections.
	 */
	static Stream<?> targets(Object entity, EntityPersister type) {
		return associations(type.getPropertyTypes(), type.getValues(entity)).filter(Hibernate::isInitialized)
			.map((each) -> (each instanceof Map<?, ?> map) ? map.values() : each)
			.flatMap((each) -> (each instanceof Collection<?> elements) ? elements.stream() : Stream.of(each))
			.filter((each) -> each != null && Hibernate.isInitialized(each)
					&& type.getFactory().getMappingMetamodel().isEntityClass(Hibernate.getClass(each)));
	}

	/**
	 * Returns {@code false} for a lazy attribute of an enhanced class that is not loaded.
	 */
	static boolean isFetched(@Nullable Object value) {
		return value != LazyPropertyInitializer.UNFETCHED_PROPERTY;
	}

	/** Returns the columns of the attribute at a position of an entity. */
	static List<String> columns(EntityPersister type, int position) {
		List<String> columns = new ArrayList<>();
		type.getAttributeMapping(position)
			.forEachSelectable((i, column) -> columns.add(column.getSelectionExpression()));
		return columns;
	}

	/** Returns the type of the attribute that updates a column, if the entity has one. */
	static @Nullable Type writerOf(EntityPersister type, String column) {
		return IntStream.range(0, type.getPropertyTypes().length)
			.filter((i) -> type.getPropertyUpdateability()[i] && columns(type, i).contains(column))
			.mapToObj((i) -> type.getPropertyTypes()[i])
			.findFirst()
			.orElse(null);
	}

	/** Returns how an entity or an embedded object maps one of its attributes. */
	static @Nullable ModelPart mapping(@Nullable ModelPart owner, String name) {
		return (owner instanceof ModelPartContainer container) ? container.findSubPart(name, null) : null;
	}

	/** Returns the attribute of the entity itself to which this one belongs. */
	EntityAttribute root() {
		return (this.parent != null) ? this.parent.root() : this;
	}

	@Nullable Object in(@Nullable Object[] state) {
		if (this.parent == null) {
			return state[this.position];
		}
		Object embedded = this.parent.in(state);
		return isFetched(embedded) ? ((ComponentType) this.parent.type).getPropertyValues(embedded)[this.position]
				: embedded;
	}

	/**
	 * Changes an entity together with Hibernate's record of its row, so that no update
	 * follows. Embedded objects are copied, because the application may share them.
	 */
	@SuppressWarnings("removal") // All supported versions inject a parent like this
	void set(Object entity, EntityEntry entry, @Nullable Object value) {
		EntityPersister persister = entry.getPersister();
		SessionFactoryImplementor factory = persister.getFactory();
		if (value != null && this.parent == null
				&& persister.getAttributeMapping(this.position) instanceof EmbeddableValuedModelPart embedded) {
			// The value may come from a copy of the entity
			Optional.ofNullable(embedded.getParentInjectionAttributePropertyAccess())
				.ifPresent((access) -> access.getSetter().set(value, entity));
		}
		persister.setValue(entity, root().position, rootValue(persister.getValues(entity), value, factory));
		@Nullable Object[] loaded = entry.getLoadedState();
		if (loaded != null) {
			loaded[root().position] = rootValue(loaded, this.type.deepCopy(value, factory), factory);
		}
	}

	private @Nullable Object rootValue(@Nullable Object[] state, @Nullable Object value,
			SessionFactoryImplementor factory) {
		if (this.parent == null) {
			return value;
		}
		ComponentType embedded = (ComponentType) this.parent.type;
		Object former = this.parent.in(state);
		@Nullable Object[] values = embedded.getPropertyValues(former).clone();
		values[this.position] = value;
		if (Arrays.stream(values).allMatch(Objects::isNull)) {
			return this.parent.rootValue(state, null, factory);
		}
		// Only a copy of the object itself keeps its class and its @Parent
		boolean copied = former != null && embedded.isMutable();
		Object copy = embedded.deepCopy(copied ? former : values, factory);
		if (copied) {
			embedded.setPropertyValues(copy, values);
		}
		return this.parent.rootValue(state, copy, factory);
	}

}
