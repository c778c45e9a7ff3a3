package io.quorumlock.spring.reads.jpa;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import jakarta.persistence.Id;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;

/**
 * What a field of an entity that Hibernate does not store has held at some moment. The
 * application's callbacks keep in such fields what they derive from the row.
 *
 * @param content a copy of the value if that is a small collection, and otherwise the
 * value itself
 */
record TransientValue(Field field, @Nullable Object value, @Nullable Object content) {

	/** A larger collection may be a shared cache, which each load would have to copy. */
	private static final int MAX_SIZE = 100;

	static List<Field> fieldsOf(EntityPersister type) {
		List<String> mapped = new ArrayList<>(List.of(type.getPropertyNames()));
		mapped.add(type.getIdentifierPropertyName());
		List<Field> others = new ArrayList<>();
		ReflectionUtils.doWithFields(type.getMappedClass(), others::add,
				(field) -> !Modifier.isStatic(field.getModifiers()) && !field.getName().startsWith("$")
						&& !field.isAnnotationPresent(Id.class) && !mapped.contains(field.getName())
						&& field.trySetAccessible());
		return List.copyOf(others);
	}

	static List<TransientValue> read(List<Field> fields, Object entity) {
		return fields.stream().map((field) -> of(field, entity)).toList();
	}

	static TransientValue of(Field field, Object entity) {
		Object value = ReflectionUtils.getField(field, entity);
		return new TransientValue(field, value, (value != null) ? contentOf(value) : null);
	}

	private static Object contentOf(Object value) {
		// A nested class can be a view, which would load a lazy collection
		if (!value.getClass().getName().startsWith("java.util.") || value.getClass().isMemberClass()) {
			return value;
		}
		if (value instanceof Collection<?> elements && elements.size() <= MAX_SIZE) {
			return (value instanceof Set) ? new LinkedHashSet<>(elements) : new ArrayList<>(elements);
		}
		return (value instanceof Map<?, ?> map && map.size() <= MAX_SIZE) ? new LinkedHashMap<>(map) : value;
	}

	/**
	 * The equals method of the application is not asked, as it may look only at a key.
	 */
	boolean isLike(TransientValue other) {
		return this.content == other.content || (this.content != null
				&& this.content.getClass().getName().startsWith("java.") && this.content.equals(other.content));
	}

	/** Returns {@code false} for an object in which a change can go unnoticed. */
	boolean isTransparent() {
		Object parts = (this.content instanceof Map<?, ?> map) ? map.values() : this.content;
		return isSimple(this.value) || (this.content != this.value && parts instanceof Collection<?> elements
				&& elements.stream().allMatch(TransientValue::isSimple));
	}

	private static boolean isSimple(@Nullable Object value) {
		// Spring also counts the mutable kinds of text, number and time as simple
		return value == null || (BeanUtils.isSimpleValueType(value.getClass()) && !(value instanceof Appendable
				|| value instanceof Date || value.getClass().getName().startsWith("java.util.concurrent.atomic.")));
	}

	/** Gives the field this value again, and a collection its former elements. */
	@SuppressWarnings("unchecked")
	void restore(Object entity) {
		if (!Modifier.isFinal(this.field.getModifiers())) {
			ReflectionUtils.setField(this.field, entity, this.value);
		}
		if (isLike(of(this.field, entity))) {
			return;
		}
		if (this.value instanceof Collection<?> target && this.content instanceof Collection<?> elements) {
			target.clear();
			((Collection<Object>) target).addAll(elements);
		}
		else if (this.value instanceof Map<?, ?> target && this.content instanceof Map<?, ?> entries) {
			target.clear();
			((Map<Object, Object>) target).putAll(entries);
		}
	}

}
