package io.quorumlock.spring.reads.jpa;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;

import jakarta.persistence.Id;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

/**
 * The fields of an entity class that Hibernate does not store. A callback keeps in them
 * what it derives from the row.
 */
record TransientFields(List<Field> fields) {

	static TransientFields of(EntityPersister type) {
		List<String> mapped = new ArrayList<>(List.of(type.getPropertyNames()));
		mapped.add(type.getIdentifierPropertyName());
		List<Field> others = new ArrayList<>();
		ReflectionUtils.doWithFields(type.getMappedClass(), others::add,
				(field) -> !Modifier.isStatic(field.getModifiers()) && !field.getName().startsWith("$")
						&& !field.isAnnotationPresent(Id.class) && !mapped.contains(field.getName())
						&& field.trySetAccessible());
		return new TransientFields(List.copyOf(others));
	}

	boolean isEmpty() {
		return this.fields.isEmpty();
	}

	/**
	 * Returns the present values. The usual collections are copied, because an
	 * application adds to them later, as it does to a list of domain events.
	 */
	List<@Nullable Object> read(Object entity) {
		List<@Nullable Object> values = new ArrayList<>(this.fields.size());
		for (Field field : this.fields) {
			values.add(copy(ReflectionUtils.getField(field, entity)));
		}
		return values;
	}

	private static @Nullable Object copy(@Nullable Object value) {
		if (value instanceof ArrayList<?> list) {
			return list.clone();
		}
		if (value instanceof HashSet<?> set) {
			return set.clone();
		}
		return (value instanceof HashMap<?, ?> map) ? map.clone() : value;
	}

}
