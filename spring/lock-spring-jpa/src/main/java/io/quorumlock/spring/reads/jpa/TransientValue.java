package io.quorumlock.spring.reads.jpa;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.quorumlock.spring.boot.ApplicationFields;
import jakarta.persistence.Id;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;

/**
 * What a field of an entity that Hibernate does not store has held at some moment. The
 * application's callbacks keep in such fields what they derive from the row.
 *
 * @param size the size of a collection or a map, and otherwise 0
 */
record TransientValue(Field field, @Nullable Object value, int size) {

	static List<Field> fieldsOf(EntityPersister type) {
		List<String> mapped = new ArrayList<>(List.of(type.getPropertyNames()));
		mapped.add(type.getIdentifierPropertyName());
		List<Field> others = new ArrayList<>();
		ReflectionUtils.doWithFields(type.getMappedClass(), others::add,
				(field) -> !Modifier.isStatic(field.getModifiers()) && !field.getName().startsWith("$")
						&& !field.isAnnotationPresent(Id.class) && !mapped.contains(field.getName())
						&& ApplicationFields.trySetAccessible(field));
		return List.copyOf(others);
	}

	static List<TransientValue> read(List<Field> fields, Object entity) {
		return fields.stream().map((field) -> of(field, entity)).toList();
	}

	static TransientValue of(Field field, Object entity) {
		Object value = ReflectionUtils.getField(field, entity);
		return new TransientValue(field, value, sizeOf(value));
	}

	/** Each load comes here, so this must not run any code of the application. */
	private static int sizeOf(@Nullable Object value) {
		// A nested class can be a view, which would load a lazy collection
		if (value == null || !value.getClass().getName().startsWith("java.util.") || value.getClass().isMemberClass()) {
			return 0;
		}
		if (value instanceof Collection<?> elements) {
			return elements.size();
		}
		return (value instanceof Map<?, ?> map) ? map.size() : 0;
	}

	/**
	 * Returns whether nothing shows a change between the two moments. Only a simple
	 * value, such as a number, is compared by its content.
	 */
	boolean isLike(TransientValue other) {
		return (this.value == other.value) ? this.size == other.size
				: isSimple() && Objects.equals(this.value, other.value);
	}

	boolean isSimple() {
		return this.value == null || BeanUtils.isSimpleValueType(this.value.getClass());
	}

}
