package io.quorumlock.spring.lock.key;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.quorumlock.spring.boot.ApplicationFields;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Makes sure that equal data gives the same key on every instance.
 * <p>
 * A key is the result of {@code toString()}, which can differ for equal data. A date
 * depends on the time zone, and a set or map on its iteration order. This class rewrites
 * such parts into a canonical form. It refuses a key that contains an identity hash code,
 * because no canonical form exists for it. Only the parts that appear in the string
 * matter, so a {@code toString()} may leave out any field.
 */
public final class KeyFormatter {

	/**
	 * Matches strings that may contain an identity hash code, a time of day or a
	 * collection. All other strings are used as they are.
	 */
	private static final Pattern DOUBTFUL = Pattern.compile("@[0-9a-f]{1,8}|time=|\\d:\\d\\d:\\d|(?:^|\\W)[\\[{]");

	private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss 'UTC' y", Locale.US)
		.withZone(ZoneOffset.UTC);

	private static final DateTimeFormatter TIMESTAMP = new DateTimeFormatterBuilder()
		.appendPattern("yyyy-MM-dd HH:mm:ss")
		.appendFraction(ChronoField.NANO_OF_SECOND, 1, 9, true)
		.toFormatter(Locale.US)
		.withZone(ZoneOffset.UTC);

	/** How many objects are searched at most. A key has no room for that many. */
	private static final int MAX_PARTS = 2000;

	private KeyFormatter() {
	}

	/** Returns the key for an item of {@code Jobs.forEach}. */
	public static String ofItem(@Nullable Object item) {
		return of(item, "An item", "pass the ids of the items");
	}

	/** Returns the key for a job of {@code Jobs.schedule}. */
	public static String ofJobKey(@Nullable Object key) {
		return of(key, "The key of a job", "pass an id");
	}

	private static String of(@Nullable Object value, String subject, String remedy) {
		String array = ArrayKeys.keyOf(value);
		if (array != null) {
			return array;
		}
		if (value == null || !overrides(value.getClass(), "toString")) {
			throw new IllegalArgumentException(subject + " is " + ((value != null)
					? "of type " + value.getClass().getSimpleName() + ", which does not override toString()" : "null")
					+ ": " + remedy);
		}
		return canonical(value.toString(), () -> List.of(value));
	}

	/**
	 * Returns the string as all instances write it, with dates in UTC and with sets and
	 * maps sorted.
	 * @param sources the objects from which the string was made
	 * @throws IllegalArgumentException if the string contains an identity hash code
	 */
	static String canonical(String text, Supplier<Collection<?>> sources) {
		if (!DOUBTFUL.matcher(text).find()) {
			return text;
		}
		Map<String, String> replacements = new HashMap<>();
		for (Object part : parts(sources.get())) {
			if (showsAddress(text, part)) {
				throw differs(part.getClass());
			}
			String common = common(part);
			if (common != null && text.contains(part.toString())) {
				replacements.put(part.toString(), common);
			}
		}
		if (replacements.isEmpty()) {
			return text;
		}
		// Replace in one pass, because the local form of one date may be the canonical
		// form of another
		return Pattern
			.compile(replacements.keySet()
				.stream()
				.sorted(Comparator.reverseOrder())
				.map(Pattern::quote)
				.collect(Collectors.joining("|")))
			.matcher(text)
			.replaceAll((found) -> Matcher.quoteReplacement(replacements.get(found.group())));
	}

	private static boolean showsAddress(String text, Object part) {
		return !isSimple(part) && text.indexOf('@') >= 0
				&& text.contains("@" + Integer.toHexString(System.identityHashCode(part)));
	}

	/**
	 * Returns the canonical form of a date, set or map, or {@code null} for any other
	 * object.
	 */
	private static @Nullable String common(Object part) {
		if (part instanceof Calendar calendar && isOfJava(part)) {
			// Use a copy, because asking a calendar for its time changes its toString()
			return ((Calendar) calendar.clone()).toInstant().toString();
		}
		if (part.getClass() == Date.class) {
			return DATE.format(((Date) part).toInstant());
		}
		if (part instanceof Date time && part.getClass().getName().equals("java.sql.Timestamp")) {
			return TIMESTAMP.format(time.toInstant());
		}
		if ((part instanceof Set || part instanceof Map) && isOfJava(part) && parts(List.of(part)).stream()
			.allMatch((each) -> isOfJava(each) || isSimple(each) || each instanceof Record)) {
			String sorted = children(part).stream()
				.map((each) -> (each instanceof Date date) ? Objects.toString(common(date), String.valueOf(date))
						: String.valueOf(each))
				.sorted()
				.collect(Collectors.joining(", "));
			return (part instanceof Set) ? "[" + sorted + "]" : "{" + sorted + "}";
		}
		return null;
	}

	/** Returns the given objects, and all objects that can be reached from them. */
	private static Collection<Object> parts(Collection<?> sources) {
		Set<Object> parts = Collections.newSetFromMap(new IdentityHashMap<>());
		Queue<Object> open = new ArrayDeque<>();
		Consumer<Collection<?>> add = (found) -> found.stream()
			.filter(Objects::nonNull)
			.takeWhile((each) -> parts.size() < MAX_PARTS)
			.filter(parts::add)
			.forEach(open::add);
		add.accept(sources);
		while (!open.isEmpty()) {
			add.accept(children(open.remove()));
		}
		return parts;
	}

	/**
	 * Returns the fields or elements of an object. It calls no application code, because
	 * that might load a lazy association.
	 */
	private static List<?> children(Object part) {
		if (part instanceof Object[] array) {
			return Arrays.asList(array);
		}
		if (isSimple(part)) {
			return List.of();
		}
		if (!isOfJava(part)) {
			List<@Nullable Object> values = new ArrayList<>();
			ReflectionUtils.doWithFields(part.getClass(), (field) -> values.add(field.get(part)),
					(field) -> !Modifier.isStatic(field.getModifiers()) && ApplicationFields.trySetAccessible(field));
			return Collections.unmodifiableList(values);
		}
		if (part instanceof Map.Entry<?, ?> entry) {
			return Arrays.asList(entry.getKey(), entry.getValue());
		}
		if (part instanceof AtomicReference<?> reference) {
			return Collections.singletonList(reference.get());
		}
		if (part instanceof Optional<?> optional) {
			return optional.stream().toList();
		}
		return elements((part instanceof Map<?, ?> map) ? map.entrySet() : part);
	}

	private static List<?> elements(Object part) {
		try {
			return (part instanceof Collection<?> all) ? all.stream().limit(MAX_PARTS).toList() : List.of();
		}
		catch (RuntimeException ex) {
			// Another thread has changed the collection, or it is not loaded. Treat it as
			// not being part of the key
			return List.of();
		}
	}

	private static boolean isSimple(Object part) {
		return part instanceof CharSequence || part instanceof Number || part instanceof Enum;
	}

	private static boolean isOfJava(Object part) {
		return part.getClass().getName().startsWith("java.");
	}

	/**
	 * Checks the declared type of a key at startup.
	 * @throws IllegalArgumentException if every value of the type would be refused
	 */
	static void check(ResolvableType key) {
		Class<?> type = key.toClass();
		if (type.isArray()) {
			check(key.getComponentType());
		}
		else if (hasElements(type)) {
			check(element(key));
		}
		else if (isClosed(type) && !overrides(type, "toString")) {
			throw differs(type);
		}
		else {
			checkPart(key, new HashSet<>());
		}
	}

	private static void checkPart(ResolvableType part, Set<Class<?>> seen) {
		Class<?> type = part.toClass();
		if (hasElements(type)) {
			checkPart(element(part), seen);
		}
		else if (isClosed(type) && !overrides(type, "toString") && !overrides(type, "hashCode")) {
			throw differs(type);
		}
		else if (type.isRecord() && seen.add(type) && showsAllComponents(type)) {
			for (RecordComponent component : type.getRecordComponents()) {
				checkPart(ResolvableType.forType(component.getGenericType(), part), seen);
			}
		}
	}

	/**
	 * Only a generated {@code toString()}, which is final, is sure to show all
	 * components. A native image may not reveal the method.
	 */
	private static boolean showsAllComponents(Class<?> type) {
		Method method = ClassUtils.getMethodIfAvailable(type, "toString");
		return method != null && Modifier.isFinal(method.getModifiers());
	}

	private static boolean hasElements(Class<?> type) {
		return type == Optional.class || Collection.class.isAssignableFrom(type);
	}

	private static ResolvableType element(ResolvableType container) {
		return container.toClass().getName().startsWith("java.") ? container.getGeneric() : ResolvableType.NONE;
	}

	private static boolean isClosed(Class<?> type) {
		return !type.isPrimitive() && Modifier.isFinal(type.getModifiers());
	}

	static boolean overrides(Class<?> type, String name) {
		Method method = ClassUtils.getMethodIfAvailable(type, name);
		return method == null || method.getDeclaringClass() != Object.class;
	}

	private static IllegalArgumentException differs(Class<?> type) {
		return new WrongKeyException(
				"it contains a " + ClassUtils.getShortName(ClassUtils.getQualifiedName(type))
						+ ", whose toString() differs between equal values, so each call would take a different lock",
				"Use an id, or a digest of the data as a string, so that equal data gives the same key");
	}

}
