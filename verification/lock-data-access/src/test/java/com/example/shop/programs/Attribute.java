package com.example.shop.programs;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

import jakarta.persistence.Entity;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.MapKey;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OneToOne;
import jakarta.persistence.OrderBy;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.Transient;
import org.hibernate.Hibernate;
import org.hibernate.annotations.JdbcTypeCode;

import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** A persistent attribute that a program may read and change. */
record Attribute(Field field) {

	/** A trigger keeps this attribute, whose new value a lock may make visible. */
	static final String TIME_OF_TRIGGER = "updatedAt";

	private static final Set<String> UNUSED = Set.of("id", "version", TIME_OF_TRIGGER);

	static List<Attribute> of(Class<?> type) {
		List<Attribute> attributes = new ArrayList<>();
		ReflectionUtils.doWithFields(type, (field) -> {
			ReflectionUtils.makeAccessible(field);
			attributes.add(new Attribute(field));
		}, (field) -> !Modifier.isStatic(field.getModifiers()) && !field.isAnnotationPresent(Transient.class)
				&& !UNUSED.contains(field.getName()));
		// The order of reflection is not specified, but a seed must always give one
		// program
		attributes.sort(Comparator.comparing(Attribute::name));
		return attributes;
	}

	String name() {
		return this.field.getName();
	}

	Class<?> type() {
		return this.field.getType();
	}

	/** Returns the type of the elements, or of the attribute if it is no collection. */
	Class<?> target() {
		if (isCollection() && this.field.getGenericType() instanceof ParameterizedType generic) {
			return (Class<?>) generic.getActualTypeArguments()[generic.getActualTypeArguments().length - 1];
		}
		return type();
	}

	boolean isCollection() {
		return (Collection.class.isAssignableFrom(type()) || type() == Map.class) && !has(JdbcTypeCode.class);
	}

	boolean isAssociation() {
		return target().isAnnotationPresent(Entity.class);
	}

	boolean isOrdered() {
		return has(OrderBy.class) || has(OrderColumn.class) || type() == SortedSet.class;
	}

	boolean isFinal() {
		return Modifier.isFinal(this.field.getModifiers());
	}

	boolean cascades() {
		return (has(OneToMany.class) && annotation(OneToMany.class).cascade().length > 0)
				|| (has(OneToOne.class) && annotation(OneToOne.class).cascade().length > 0);
	}

	/** Returns the other side of a bidirectional association. */
	Optional<Attribute> opposite() {
		if (!isAssociation()) {
			return Optional.empty();
		}
		return of(target()).stream()
			.filter((other) -> other.target() == this.field.getDeclaringClass())
			.filter((other) -> other.name().equals(mappedBy()) || other.mappedBy().equals(name()))
			.findFirst();
	}

	private String mappedBy() {
		if (has(OneToMany.class)) {
			return annotation(OneToMany.class).mappedBy();
		}
		if (has(ManyToMany.class)) {
			return annotation(ManyToMany.class).mappedBy();
		}
		return has(OneToOne.class) ? annotation(OneToOne.class).mappedBy() : "";
	}

	/** Returns the key under which an entity belongs into this map. */
	Object keyOf(Object element) {
		return ReflectionTestUtils.getField(Hibernate.unproxy(element), annotation(MapKey.class).name());
	}

	/** Reads the attribute as a getter does, which initializes a proxy. */
	Object get(Object entity) {
		return ReflectionUtils.getField(this.field, Hibernate.unproxy(entity));
	}

	void set(Object entity, Object value) {
		ReflectionUtils.setField(this.field, Hibernate.unproxy(entity), value);
	}

	boolean has(Class<? extends Annotation> type) {
		return annotation(type) != null;
	}

	private <A extends Annotation> A annotation(Class<A> type) {
		if (this.field.getAnnotations().length > 0) {
			return this.field.getAnnotation(type);
		}
		Method getter = ReflectionUtils.findMethod(this.field.getDeclaringClass(),
				"get" + StringUtils.capitalize(name()));
		return (getter != null) ? getter.getAnnotation(type) : null;
	}

}
