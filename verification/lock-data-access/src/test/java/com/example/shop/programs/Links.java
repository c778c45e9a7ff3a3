package com.example.shop.programs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderColumn;

/**
 * Adds to an attribute and removes from it, as the helper methods of an entity do.
 *
 * @param opposite the other side of the association, or {@code null} to leave it alone
 */
record Links(Attribute attribute, Attribute opposite) {

	@SuppressWarnings("unchecked")
	static Collection<Object> elements(Object collection) {
		return (collection instanceof Map) ? ((Map<?, Object>) collection).values() : (Collection<Object>) collection;
	}

	void connect(Run run, Object entity, Object collection, Object other) {
		run.prices.changed(other);
		if (this.opposite != null) {
			Object former = this.opposite.get(other);
			if (!this.opposite.isCollection() && former != null) {
				take(this.attribute, former, this.attribute.get(former), other);
			}
			put(this.opposite, other, former, entity);
		}
		put(this.attribute, entity, collection, other);
	}

	void disconnect(Run run, Object entity, Object other) {
		if (other != null) {
			remove(run, entity, null, other);
		}
	}

	void remove(Run run, Object entity, Object collection, Object element) {
		run.prices.removed(entity, element);
		take(this.attribute, entity, collection, element);
		leave(run, entity, element);
	}

	void clear(Run run, Object entity, Object collection) {
		if (this.opposite != null) {
			new ArrayList<>(elements(collection)).forEach((element) -> leave(run, entity, element));
		}
		if (collection instanceof Map<?, ?> map) {
			map.clear();
		}
		else {
			elements(collection).clear();
		}
	}

	private void leave(Run run, Object entity, Object element) {
		if (this.attribute.isAssociation() && element != null) {
			run.prices.changed(element);
		}
		if (this.opposite != null) {
			take(this.opposite, element, this.opposite.get(element), entity);
		}
	}

	@SuppressWarnings("unchecked")
	private static void put(Attribute attribute, Object entity, Object collection, Object element) {
		if (!attribute.isCollection()) {
			attribute.set(entity, element);
		}
		else if (collection instanceof Map) {
			((Map<Object, Object>) collection).put(attribute.keyOf(element), element);
		}
		// A row has only one position, so an element that appears twice would corrupt the
		// list
		else if (!attribute.has(OneToMany.class) || !attribute.has(OrderColumn.class)
				|| !elements(collection).contains(element)) {
			elements(collection).add(element);
		}
	}

	private static void take(Attribute attribute, Object owner, Object collection, Object taken) {
		if (!attribute.isCollection()) {
			attribute.set(owner, null);
		}
		else if (collection instanceof Map<?, ?> map) {
			// Hibernate does not notice a removal through the view of the values
			new HashMap<>(map).forEach((key, value) -> {
				if (Objects.equals(value, taken)) {
					map.remove(key);
				}
			});
		}
		else {
			elements(collection).remove(taken);
		}
	}

	@Override
	public String toString() {
		return (this.opposite != null) ? " on both sides" : "";
	}

}
