package io.quorumlock.spring.reads.jpa;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.metamodel.mapping.PluralAttributeMapping;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

import org.springframework.util.CollectionUtils;

/** Lists and compares the elements of a collection, whatever its kind is. */
@SuppressWarnings("removal")
record CollectionElements(StoredValueComparator values, CollectionPersister role, PersistentCollection<?> collection) {

	/**
	 * Returns {@code false} if the elements decide where they belong, as with
	 * {@code mappedBy}. An edit of such a collection reaches its snapshot, but no row.
	 */
	static boolean savesEdits(CollectionPersister role) {
		return !role.isInverse() && (!role.isOneToMany() || keyColumn(role).isUpdateable());
	}

	/** Returns the column, or the first of them, that refers to the owner. */
	static SelectableMapping keyColumn(CollectionPersister role) {
		return role.getAttributeMapping().getKeyDescriptor().getKeyPart().getSelectable(0);
	}

	Type type() {
		return this.role.getElementType();
	}

	/**
	 * Returns whether the application has edited the collection since it had a content.
	 */
	boolean isEditedSince(List<Element> content) {
		return !new CollectionElements(this.values.exact(), this.role, this.collection).isSame(content, current());
	}

	List<Element> current() {
		return of(this.role.isArray() ? this.collection.getValue() : this.collection);
	}

	/** Counts the elements, and unlike {@link #current()} also the empty ones. */
	int size() {
		return (this.collection instanceof Map<?, ?> map) ? map.size() : ((Collection<?>) this.collection).size();
	}

	/**
	 * Lists the elements that have a row.
	 * @param content a collection of this kind, a snapshot of one, or a list of elements
	 */
	List<Element> of(Object content) {
		Stream<Element> all;
		if (content instanceof Map<?, ?> map) {
			// The snapshot of a set is a map too
			boolean indexed = this.collection instanceof Map;
			all = map.entrySet().stream().map((each) -> new Element(indexed ? each.getKey() : null, each.getValue()));
		}
		else {
			List<?> list = (content instanceof Collection<?> each) ? new ArrayList<>(each)
					: CollectionUtils.arrayToList(content);
			all = IntStream.range(0, list.size())
				.mapToObj((i) -> (list.get(i) instanceof Element element) ? element
						: new Element(this.role.hasIndex() ? i : null, list.get(i)));
		}
		return all.filter((each) -> !this.values.isSame(type(), each.value(), null)).toList();
	}

	/** Returns the keys of elements that are entities, in their order. */
	Set<EntityKey> keys(List<Element> elements) {
		Set<EntityKey> keys = new LinkedHashSet<>();
		elements.forEach((each) -> Stream.ofNullable(this.values.keyOf(each.value())).forEach(keys::add));
		return keys;
	}

	/** Returns how often each entity is among the elements. */
	Map<EntityKey, Integer> frequencies(List<Element> elements) {
		Map<EntityKey, Integer> times = new HashMap<>();
		elements.forEach((each) -> Stream.ofNullable(this.values.keyOf(each.value()))
			.forEach((key) -> times.merge(key, 1, Integer::sum)));
		return times;
	}

	static Set<EntityKey> inOnlyOne(Set<EntityKey> first, Set<EntityKey> second) {
		Set<EntityKey> keys = new HashSet<>(first);
		keys.addAll(second);
		keys.removeIf((each) -> first.contains(each) && second.contains(each));
		return keys;
	}

	/** Compares two contents. Their order counts only if a column stores it. */
	boolean isSame(List<Element> held, List<Element> read) {
		Function<Element, Optional<Element>> matcher = matcher(held);
		return held.size() == read.size() && read.stream().map(matcher).allMatch(Optional::isPresent);
	}

	private boolean isSame(Element held, Element read) {
		PluralAttributeMapping mapping = this.role.getAttributeMapping();
		return (held.index() == read.index() || this.values.isSame(this.role.getIndexType(),
				mapping.getIndexDescriptor(), held.index(), read.index()))
				&& this.values.isSame(type(), mapping.getElementDescriptor(), held.value(), read.value());
	}

	/**
	 * Returns a function that finds the held element that equals its argument, and uses
	 * each of them only once.
	 */
	Function<Element, Optional<Element>> matcher(List<Element> held) {
		Map<Integer, List<Element>> unused = new HashMap<>();
		held.forEach((each) -> unused.computeIfAbsent(hash(each), (hash) -> new ArrayList<>()).add(each));
		return (wanted) -> {
			Element found = take(unused.getOrDefault(hash(wanted), List.of()), wanted);
			// A value that its column has rounded has another hash code
			for (Iterator<List<Element>> rest = unused.values().iterator(); found == null && rest.hasNext();) {
				found = take(rest.next(), wanted);
			}
			return Optional.ofNullable(found);
		};
	}

	private @Nullable Element take(List<Element> candidates, Element wanted) {
		for (int i = candidates.size() - 1; i >= 0; i--) {
			if (isSame(candidates.get(i), wanted)) {
				return candidates.remove(i);
			}
		}
		return null;
	}

	private int hash(Element element) {
		Object value = (element.index() != null) ? element.index() : element.value();
		Type type = (element.index() != null) ? this.role.getIndexType() : type();
		if (value == null || type.isAssociationType()) {
			return Objects.hashCode(this.values.keyOf(value));
		}
		return type.getHashCode(value, this.role.getFactory());
	}

	/**
	 * An element of a collection.
	 *
	 * @param index its key in a map, or its position if a column stores that
	 * @param value the element itself, or the key of an entity
	 */
	record Element(@Nullable Object index, @Nullable Object value) {

	}

}
