package io.quorumlock.spring.reads.jpa;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

class ObjectTreesTests {

	static Stream<Arguments> pairs() {
		return Stream.of(arguments(42L, 42, true), arguments(new BigDecimal("1.50"), 1.5, true),
				arguments(new BigDecimal("1.50"), new BigDecimal("1.5"), true), arguments(Double.NaN, Double.NaN, true),
				arguments(9007199254740993L, 9007199254740992L, false), arguments(1, "1", false),
				arguments(new BigDecimal("1.000000000000000001"), BigDecimal.ONE, false),
				arguments(Map.of("a", 1L), Map.of("a", 1), true), arguments(Map.of("a", 1), Map.of("b", 1), false),
				arguments(new Item("a", 1), new Item("a", 2), false),
				arguments(Set.of(new Item("a", 1)), Set.of(new Item("a", 2)), false),
				arguments(Set.of(new Item("a", 1)), Set.of(new Item("a", 1)), true),
				arguments(Thread.State.NEW, Thread.State.BLOCKED, false), arguments(boxes(1, 2), boxes(2, 1), true),
				arguments(boxes(1, 1), boxes(1, 2), false), arguments(boxes(1), boxes(1, 1), false),
				arguments(Set.of("a"), Set.of("a", "b"), false), arguments(List.of(1, 2), List.of(2, 1), false),
				arguments(new int[] { 1 }, new int[] { 1 }, true), arguments(new int[] { 1 }, new int[] { 2 }, false),
				arguments(new Object(), new Object(), false),
				arguments(Duration.ofSeconds(1), Duration.ofSeconds(2), false), arguments(null, List.of(), false));
	}

	@ParameterizedTest
	@MethodSource("pairs")
	void fieldsDecide(Object first, Object second, boolean expected) {
		assertThat(ObjectTrees.areEqual(new Box(first), new Box(second), false)).isEqualTo(expected);
		assertThat(ObjectTrees.areEqual(new Box(second), new Box(first), false)).isEqualTo(expected);
	}

	@Test
	void childrenMayReferToTheirParent() {
		assertThat(ObjectTrees.areEqual(family("a"), family("a"), false)).isTrue();
		assertThat(ObjectTrees.areEqual(family("a"), family("b"), false)).isFalse();
	}

	@Test
	void orderThatAMapKeepsCountsUnlessTheColumnHasItsOwn() {
		assertThat(ObjectTrees.areEqual(ranking("a", "b"), ranking("a", "b"), false)).isTrue();
		assertThat(ObjectTrees.areEqual(ranking("a", "b"), ranking("b", "a"), false)).isFalse();
		assertThat(ObjectTrees.areEqual(ranking("a", "b"), ranking("b", "a"), true)).isTrue();
		assertThat(ObjectTrees.areEqual(new LinkedHashSet<>(List.of(1, 2)), new LinkedHashSet<>(List.of(2, 1)), true))
			.isFalse();
	}

	private static Map<String, Integer> ranking(String... names) {
		Map<String, Integer> ranking = new LinkedHashMap<>();
		Stream.of(names).forEach((name) -> ranking.put(name, 1));
		return ranking;
	}

	private static Box family(String lastName) {
		List<Box> children = new ArrayList<>();
		Box parent = new Box(children);
		Stream.of("x", "y", lastName).forEach((name) -> children.add(new Box(List.of(parent, name))));
		return parent;
	}

	private static Set<Box> boxes(Object... contents) {
		return new HashSet<>(Stream.of(contents).map(Box::new).toList());
	}

	private record Item(String name, int quantity) {

		@Override
		public boolean equals(Object other) {
			return other instanceof Item item && this.name.equals(item.name);
		}

		@Override
		public int hashCode() {
			return this.name.hashCode();
		}

	}

	/** Has no equals method. */
	private static final class Box {

		@SuppressWarnings("unused") // It is read by reflection
		private final Object content;

		Box(Object content) {
			this.content = content;
		}

	}

}
