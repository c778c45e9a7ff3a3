package com.example.shop.programs;

import java.lang.reflect.Field;

import jakarta.persistence.GeneratedValue;

import org.springframework.beans.BeanUtils;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * A variable of a program, such as {@code cart1}. A program finds the entity when it
 * first uses the variable, so it stays valid if any of its steps is left out.
 */
record Variable(Class<?> type, long id) {

	private static final long NEW = 8;

	/**
	 * Returns a variable whose entity the first rows do not have, so that programs create
	 * it.
	 */
	static Variable ofNew(Class<?> type) {
		// A subclass shares its IDs with its parent
		return new Variable(type, (type.getSuperclass() == Object.class) ? NEW : NEW + 1);
	}

	boolean isNew() {
		return this.id >= NEW;
	}

	Object create() {
		Object entity = BeanUtils.instantiateClass(this.type);
		Field key = ReflectionUtils.findField(this.type, "id");
		if (!key.isAnnotationPresent(GeneratedValue.class)) {
			ReflectionTestUtils.setField(entity, "id", this.id);
		}
		return entity;
	}

	@Override
	public String toString() {
		return StringUtils.uncapitalize(this.type.getSimpleName()) + this.id;
	}

}
