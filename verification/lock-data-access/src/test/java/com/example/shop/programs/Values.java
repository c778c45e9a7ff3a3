package com.example.shop.programs;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.example.shop.model.Details;
import com.example.shop.model.Money;
import com.example.shop.model.Options;
import com.example.shop.model.Paper;
import com.example.shop.model.Price;
import com.example.shop.model.Stop;
import com.example.shop.model.Terms;
import jakarta.persistence.Entity;
import org.hibernate.proxy.HibernateProxy;

import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;

/** Creates, changes and describes the values of attributes. */
final class Values {

	/** The number of a string or a JSON value that ordinary steps do not use. */
	static final int UNUSED = 4;

	/** Has more digits than any database keeps. */
	private static final Instant TIME = Instant.parse("2030-01-01T10:00:00.123456789Z");

	/** Hibernate loads this number from JSON as a double, which has fewer digits. */
	static final BigDecimal LONG_NUMBER = new BigDecimal("1.123456789012345678");

	private Values() {
	}

	static Object create(Attribute attribute, int number) {
		return (attribute.field().getDeclaringClass() == Paper.class) ? createJson(attribute.type(), number)
				: create(attribute.type(), number);
	}

	/** Returns a value that does not come back from a {@code jsonb} column as it was. */
	private static Object createJson(Class<?> type, int number) {
		// The database puts shorter keys first
		Map<String, Object> map = new LinkedHashMap<>();
		map.put("color", create(String.class, number));
		map.put("size", "L");
		if (type == Terms.class) {
			return new Terms(map);
		}
		if (type == String.class) {
			return "{\"color\":%d,\"size\":1e1}".formatted(number);
		}
		if (number == 1) {
			map.put("customer", 42L);
		}
		else if (number == 2) {
			map.put("amount", LONG_NUMBER);
		}
		if (type == Details.class) {
			Details details = new Details();
			details.options = map;
			return details;
		}
		return map;
	}

	/** Returns a new object for the value with the given number, from 0 to 3. */
	@SuppressWarnings("JavaUtilDate") // Older models have such attributes
	static Object create(Class<?> type, int number) {
		Instant time = TIME.plusSeconds(number);
		String letter = "abcde".substring(number, number + 1);
		return switch (type.getSimpleName()) {
			case "int", "Integer" -> number + 1;
			case "Long" -> 1L + number % 2;
			case "boolean" -> number % 2 == 0;
			case "String" -> letter;
			case "BigDecimal" -> new BigDecimal(List.of("11.8881", "10", "10.00", "0.005").get(number));
			case "Instant" -> time;
			case "ZonedDateTime" -> time.atZone(ZoneOffset.ofHours(number));
			case "LocalDateTime" -> LocalDateTime.ofInstant(time, ZoneOffset.UTC);
			case "Date" -> Date.from(time);
			case "Room" -> type.getEnumConstants()[number % 2];
			case "byte[]" -> new byte[] { 1, (byte) number };
			case "Integer[]" -> new Integer[] { 1, number };
			case "String[]" -> new String[] { "a", letter };
			case "Map" -> new HashMap<>(Map.of(letter, number));
			case "Money" -> (number == 0) ? new Money(null, null) : new Money(number, "EUR");
			default -> {
				// The first value is empty, and an empty embeddable is loaded as null
				Object value = BeanUtils.instantiateClass(type);
				if (number > 0) {
					Attribute.of(type).forEach((each) -> each.set(value, create(each.type(), number)));
				}
				yield value;
			}
		};
	}

	static boolean isMutable(Class<?> type) {
		return type.isArray()
				|| Set.of(Date.class, Map.class, Price.class, Stop.class, Options.class, Details.class).contains(type);
	}

	/** Changes a part of a mutable value in place. */
	@SuppressWarnings({ "unchecked", "JavaUtilDate" })
	static void change(Object value, int number) {
		if (value instanceof Date date) {
			date.setTime(date.getTime() + 1000);
		}
		else if (value instanceof Map) {
			((Map<Object, Object>) value).put(create(String.class, number), number);
		}
		else if (value.getClass().isArray()) {
			if (Array.getLength(value) > 0) {
				Array.set(value, 0, Array.get(create(value.getClass(), number), 1));
			}
		}
		else {
			List<Attribute> parts = Attribute.of(value.getClass());
			Attribute part = parts.get(number % parts.size());
			part.set(value, create(part.type(), number));
		}
	}

	/**
	 * Describes the value of an attribute. An entity appears only with its ID.
	 * @param exactOrder whether the order of a list counts although the mapping gives it
	 * none
	 */
	static String describe(Attribute attribute, Object value, boolean exactOrder) {
		if (!(value instanceof Collection<?> elements)) {
			return describe(value);
		}
		Stream<String> texts = elements.stream()
			.map((each) -> describe(each)
					+ ((value instanceof Set && !elements.contains(each)) ? " with an outdated hash code" : ""));
		return ((attribute.isOrdered() || (exactOrder && value instanceof List)) ? texts : texts.sorted()).toList()
			.toString();
	}

	@SuppressWarnings("JavaUtilDate")
	static String describe(Object value) {
		if (value == null) {
			return "null";
		}
		if (value instanceof HibernateProxy || value.getClass().isAnnotationPresent(Entity.class)) {
			return "#" + idOf(value);
		}
		if (value instanceof Map<?, ?> map) {
			return map.entrySet()
				.stream()
				.map((each) -> each.getKey() + "=" + describe(each.getValue())
						+ ((each.getValue() instanceof Long) ? "L" : ""))
				.sorted()
				.toList()
				.toString();
		}
		if (value instanceof Date date) {
			return Instant.ofEpochMilli(date.getTime()).toString();
		}
		if (value.getClass().isArray()) {
			return IntStream.range(0, Array.getLength(value))
				.mapToObj((i) -> describe(Array.get(value, i)))
				.toList()
				.toString();
		}
		if (isMutable(value.getClass())) {
			return Attribute.of(value.getClass())
				.stream()
				.map((part) -> describe(part.get(value)))
				.collect(Collectors.joining(", ", "(", ")"));
		}
		return value.toString();
	}

	/** Returns the ID of an entity without initializing it. */
	static Object idOf(Object entity) {
		if (entity instanceof HibernateProxy proxy) {
			return proxy.getHibernateLazyInitializer().getInternalIdentifier();
		}
		Field id = ReflectionUtils.findField(entity.getClass(), "id");
		ReflectionUtils.makeAccessible(id);
		return ReflectionUtils.getField(id, entity);
	}

}
