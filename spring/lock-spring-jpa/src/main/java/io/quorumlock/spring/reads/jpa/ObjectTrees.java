package io.quorumlock.spring.reads.jpa;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

import io.quorumlock.spring.boot.ApplicationFields;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

/**
 * Compares the objects that a column stores as a whole, such as a JSON document, field by
 * field. Their text would not do, because it depends on the order of each hash map and
 * set, and a cipher gives another text each time.
 */
final class ObjectTrees {

	/** Objects that are nested more deeply count as different. */
	private static final int MAX_DEPTH = 100;

	/** The pairs whose comparison is under way, so that a cycle ends. */
	private final IdentityHashMap<Object, Object> open = new IdentityHashMap<>();

	private final boolean reordered;

	private ObjectTrees(boolean reordered) {
		this.reordered = reordered;
	}

	/**
	 * Compares two objects.
	 * @param reordered whether the column may have changed the order of a map, which
	 * otherwise counts if the map keeps it
	 */
	static boolean areEqual(@Nullable Object first, @Nullable Object second, boolean reordered) {
		return new ObjectTrees(reordered).compare(first, second);
	}

	private boolean compare(@Nullable Object first, @Nullable Object second) {
		if (first == second || first == null || second == null) {
			return first == second;
		}
		if (first instanceof Number one && second instanceof Number other) {
			return compareNumbers(one, other);
		}
		if (this.open.containsKey(first) || this.open.size() == MAX_DEPTH) {
			return this.open.get(first) == second;
		}
		this.open.put(first, second);
		boolean equal = compareParts(first, second);
		this.open.remove(first);
		return equal;
	}

	/** A parser chooses the class of a number by its size. */
	private static boolean compareNumbers(Number first, Number second) {
		if (first instanceof Double || second instanceof Double) {
			return Double.compare(first.doubleValue(), second.doubleValue()) == 0;
		}
		return first.toString().equals(second.toString())
				|| (first instanceof BigDecimal one && second instanceof BigDecimal other && one.compareTo(other) == 0);
	}

	private boolean compareParts(Object first, Object second) {
		if (!this.reordered && first instanceof LinkedHashMap<?, ?> one && second instanceof LinkedHashMap<?, ?> other
				&& !Arrays.equals(one.keySet().toArray(), other.keySet().toArray())) {
			return false;
		}
		if (first instanceof LinkedHashSet<?> one && second instanceof LinkedHashSet<?> other) {
			return compareParts(one.toArray(), other.toArray());
		}
		if (first instanceof Map<?, ?> one && second instanceof Map<?, ?> other) {
			return one.size() == other.size() && one.entrySet()
				.stream()
				.allMatch((each) -> other.containsKey(each.getKey())
						&& compare(each.getValue(), other.get(each.getKey())));
		}
		if (first instanceof Set<?> one && second instanceof Set<?> other) {
			return one.size() == other.size() && compareElements(one, other);
		}
		if (first instanceof List<?> one && second instanceof List<?> other) {
			return compareParts(one.toArray(), other.toArray());
		}
		if (first instanceof Object[] one && second instanceof Object[] other) {
			return one.length == other.length
					&& IntStream.range(0, one.length).allMatch((i) -> compare(one[i], other[i]));
		}
		// The equals method of the application may look only at a key
		return (first.getClass().isArray() || first.getClass().getName().startsWith("java."))
				? Objects.deepEquals(first, second) : compareFields(first, second);
	}

	private boolean compareElements(Set<?> first, Set<?> second) {
		Map<Object, Object> unmatched = new HashMap<>();
		second.forEach((each) -> unmatched.put(each, each));
		for (Object each : first) {
			Iterator<Object> candidates = unmatched.values().iterator();
			boolean found = unmatched.containsKey(each) && compare(each, unmatched.remove(each));
			// An element without an equals method has to be searched for
			while (!found && !second.contains(each) && candidates.hasNext()) {
				found = compare(each, candidates.next());
				if (found) {
					candidates.remove();
				}
			}
			if (!found) {
				return false;
			}
		}
		return true;
	}

	private boolean compareFields(Object first, Object second) {
		if (first.getClass() != second.getClass()) {
			return false;
		}
		List<Field> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(first.getClass(), fields::add,
				(field) -> !Modifier.isStatic(field.getModifiers()));
		return !fields.isEmpty() && fields.stream()
			.allMatch((field) -> ApplicationFields.trySetAccessible(field)
					&& compare(ReflectionUtils.getField(field, first), ReflectionUtils.getField(field, second)));
	}

}
