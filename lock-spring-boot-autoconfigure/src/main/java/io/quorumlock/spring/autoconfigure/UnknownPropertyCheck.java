package io.quorumlock.spring.autoconfigure;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.properties.LockProperties;
import io.quorumlock.spring.autoconfigure.store.StoreType;
import io.quorumlock.spring.autoconfigure.store.StoreTypes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Logs one warning that lists misspelled properties. Applications may have their own
 * properties that begin with {@code lock}. An unknown property is therefore reported only
 * if it is inside one of this library's groups, such as {@code lock.leader}, if its name
 * is close to that of a known property, or if it is a {@linkplain PropertyGuessResolver
 * guess}. A property that {@linkplain PropertyUseFinder the application reads} is not
 * reported.
 */
final class UnknownPropertyCheck {

	private static final Logger logger = Loggers.get(UnknownPropertyCheck.class);

	private static final ConfigurationPropertyName LOCK = ConfigurationPropertyName.of("lock");

	private static final String SHEDLOCK_MODULE = "io.quorumlock.shedlock.QuorumLockProvider";

	/**
	 * Matches the environment variables that Kubernetes sets for each service. A service
	 * named {@code lock-audit}, for example, would otherwise look like misspelled
	 * properties.
	 */
	private static final Pattern OF_KUBERNETES = Pattern.compile("\\.(port|service\\.host)\\b");

	private UnknownPropertyCheck() {
	}

	static void check(ConfigurableEnvironment environment, ConfigurableListableBeanFactory beans) {
		ClassLoader loader = beans.getBeanClassLoader();
		Map<String, Type> root = root(loader);
		PropertyGuessResolver guesses = new PropertyGuessResolver(paths(root).toList());
		SingletonSupplier<PropertyUseFinder> uses = SingletonSupplier
			.of(() -> new PropertyUseFinder(environment, beans, propertiesClasses(loader)));
		Set<String> advice = new TreeSet<>();
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
			if (source instanceof IterableConfigurationPropertySource names) {
				boolean areVariables = source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
				names.stream().filter(LOCK::isAncestorOf).forEach((name) -> {
					Set<String> found = adviceFor(name, areVariables, root, guesses);
					if (!found.isEmpty() && !uses.obtain().isUsed(name)) {
						advice.addAll(found);
					}
				});
			}
		}
		if (environment.containsProperty("lock.shedlock.also") && !ClassUtils.isPresent(SHEDLOCK_MODULE, loader)) {
			advice.add("'lock.shedlock.also' needs the module lock-shedlock.");
		}
		if (!advice.isEmpty()) {
			logger.warn("Properties without an effect are set. {}", String.join(" ", advice));
		}
	}

	private static Set<String> adviceFor(ConfigurationPropertyName name, boolean isVariable, Map<String, Type> root,
			PropertyGuessResolver guesses) {
		// All entries of a list get the same advice
		int end = 1;
		StringBuilder letters = new StringBuilder();
		while (end < name.getNumberOfElements() && !name.isNumericIndex(end)) {
			letters.append(name.getElement(end++, Form.UNIFORM));
		}
		PropertyGuessResolver.Meaning meaning = guesses.resolve(letters.toString());
		Set<String> advice = new TreeSet<>();
		if (meaning != null && !(isVariable && OF_KUBERNETES.matcher(name.toString()).find())) {
			UnaryOperator<String> written = (property) -> isVariable ? variable(property) : "'" + property + "'";
			advice.add(written.apply(name.chop(end).toString()) + ": did you mean "
					+ written.apply("lock." + meaning.property()) + "?" + meaning.explanation());
		}
		else if (isVariable) {
			checkVariable(root, name, 1, advice);
		}
		else {
			check(root, name, 1, advice);
		}
		return advice;
	}

	/** Returns the names of the properties in a group and in its subgroups. */
	private static Stream<String> paths(Map<String, Type> group) {
		return group.entrySet()
			.stream()
			.flatMap((member) -> (member.getValue() instanceof Class<?> type && type.isRecord())
					? paths(members(type)).map((path) -> member.getKey() + "." + path) : Stream.of(member.getKey()));
	}

	private static Set<Class<?>> propertiesClasses(@Nullable ClassLoader loader) {
		Set<Class<?>> classes = new HashSet<>(Set.of(LockProperties.class));
		StoreTypes.load(loader).all().forEach((store) -> classes.addAll(store.properties().values()));
		return classes;
	}

	/** Returns the properties and groups directly below {@code lock}, of all stores. */
	private static Map<String, Type> root(@Nullable ClassLoader loader) {
		Map<String, Type> root = members(LockProperties.class);
		root.putAll(members(OnlyInConditions.class));
		for (StoreType store : StoreTypes.load(loader).all()) {
			store.properties()
				.forEach((prefix, group) -> root.putAll(
						prefix.equals("lock") ? members(group) : Map.of(prefix.substring("lock.".length()), group)));
		}
		return root;
	}

	/** Returns the types of a record's components, by their dashed names. */
	private static Map<String, Type> members(Type group) {
		Map<String, Type> members = new LinkedHashMap<>();
		for (RecordComponent each : ((Class<?>) group).getRecordComponents()) {
			members.put(DataObjectPropertyName.toDashedForm(each.getName()), each.getGenericType());
		}
		return members;
	}

	private static void check(Map<String, Type> group, ConfigurationPropertyName name, int at, Set<String> advice) {
		if (at >= name.getNumberOfElements()) {
			return;
		}
		Type found = find(group, name.getElement(at, Form.UNIFORM));
		if (found == null) {
			advise(group, name, at, advice);
		}
		else if (found instanceof Class<?> type && type.isRecord()) {
			check(members(type), name, at + 1, advice);
		}
		else if (found instanceof ParameterizedType map && map.getRawType() == Map.class) {
			check(members(map.getActualTypeArguments()[1]), name, at + 2, advice);
		}
		else if (found instanceof ParameterizedType list && list.getRawType() == List.class
				&& at + 1 < name.getNumberOfElements() && !name.isNumericIndex(at + 1)) {
			throw new InvalidLockPropertyException(name.chop(at + 1).toString(), "", "it is a map, and not a list",
					"Write '- ' before each value, without a name");
		}
	}

	/**
	 * Checks a property that comes from an environment variable. Such a name does not
	 * distinguish dashes from dots, so a misspelling is reported only inside one of this
	 * library's groups.
	 */
	private static void checkVariable(Map<String, Type> group, ConfigurationPropertyName name, int at,
			Set<String> advice) {
		StringBuilder words = new StringBuilder();
		for (int i = at; i < name.getNumberOfElements(); i++) {
			Type found = find(group, words.append(name.getElement(i, Form.UNIFORM)).toString());
			if (found != null) {
				if (found instanceof Class<?> type && type.isRecord()) {
					checkVariable(members(type), name, i + 1, advice);
				}
				else if (found instanceof ParameterizedType map && map.getRawType() == Map.class) {
					checkVariable(members(map.getActualTypeArguments()[1]), name, i + 2, advice);
				}
				return;
			}
		}
		if (at > 1 && !words.isEmpty() && !OF_KUBERNETES.matcher(name.toString()).find()) {
			String close = closest(group, words.toString(), true);
			advice.add(variable(name.toString()) + (close.isEmpty() ? " is unknown."
					: ": did you mean " + variable(name.chop(at) + "." + close) + "?"));
		}
	}

	private static String variable(String property) {
		return property.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT);
	}

	private static @Nullable Type find(Map<String, Type> group, String uniform) {
		return group.entrySet()
			.stream()
			.filter((each) -> each.getKey().replace("-", "").equalsIgnoreCase(uniform))
			.map(Map.Entry::getValue)
			.findFirst()
			.orElse(null);
	}

	private static void advise(Map<String, Type> group, ConfigurationPropertyName name, int at, Set<String> advice) {
		int last = name.getNumberOfElements() - 1;
		String parent = name.chop(at).toString();
		String word = name.getElement(at, Form.UNIFORM);
		// A synonym directly below "lock" is a guess only if nothing follows it
		String close = closest(group, word, at > 1);
		if (at > 2 && last > at && find(group, name.getElement(last, Form.UNIFORM)) != null) {
			String key = IntStream.range(at - 1, last)
				.mapToObj((i) -> name.getElement(i, Form.ORIGINAL))
				.collect(Collectors.joining("."));
			advice.add("'" + name + "': write '" + name.chop(at - 1) + "[" + key + "]."
					+ name.getElement(last, Form.DASHED) + "', as the name has dots.");
		}
		else if (!close.isEmpty()) {
			advice.add("'" + name + "': did you mean '" + parent + "." + close + "'?");
		}
		else if (at > 1) {
			advice.add("'" + name + "' is unknown.");
		}
	}

	private static String closest(Map<String, Type> group, String wrong, boolean withSynonyms) {
		return group.keySet()
			.stream()
			.filter((known) -> (withSynonyms && PropertyGuessResolver.isSynonym(wrong, known))
					|| isClose(wrong, known.replace("-", "")))
			.min(Comparator.comparingInt((known) -> distance(wrong, known)))
			.orElse("");
	}

	/**
	 * Returns whether one name begins with the other, or only a few characters differ.
	 */
	private static boolean isClose(String wrong, String known) {
		return (wrong.length() > 2 && (known.startsWith(wrong) || wrong.startsWith(known)))
				|| distance(wrong, known) <= Math.min(2, known.length() / 4);
	}

	/** Returns the Levenshtein distance between two names. */
	private static int distance(String from, String to) {
		int[] costs = IntStream.rangeClosed(0, to.length()).toArray();
		for (int i = 1; i <= from.length(); i++) {
			int diagonal = costs[0];
			costs[0] = i;
			for (int j = 1; j <= to.length(); j++) {
				int replaced = diagonal + ((from.charAt(i - 1) != to.charAt(j - 1)) ? 1 : 0);
				diagonal = costs[j];
				costs[j] = Math.min(replaced, 1 + Math.min(costs[j], costs[j - 1]));
			}
		}
		return costs[to.length()];
	}

	/**
	 * The properties that only conditions read, and that {@link LockProperties} therefore
	 * lacks.
	 */
	record OnlyInConditions(Switch problemdetails, boolean refreshEntities) {

		record Switch(boolean enabled) {
		}

	}

	/**
	 * Registers the components of the records, including those of the stores that the
	 * application does not use.
	 */
	static class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
			BindingReflectionHintsRegistrar records = new BindingReflectionHintsRegistrar();
			records.registerReflectionHints(hints.reflection(), OnlyInConditions.class);
			propertiesClasses(loader).forEach((type) -> records.registerReflectionHints(hints.reflection(), type));
			hints.reflection().registerTypeIfPresent(loader, SHEDLOCK_MODULE);
		}

	}

}
