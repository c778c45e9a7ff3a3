package io.quorumlock.spring.method;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The names of locks, or of roles, that annotations and properties declare. An
 * environment variable has neither capitals nor dashes, so the key {@code nightlyreport}
 * also stands for {@code nightlyReport}, unless two names fit. Thread-safe.
 */
public final class DeclaredNames {

	private final Set<String> keys;

	private final Set<String> names = ConcurrentHashMap.newKeySet();

	public DeclaredNames(Collection<String> keys) {
		this.keys = new TreeSet<>(keys);
	}

	/** A name, or a pattern of names, as an environment variable gives it. */
	public static String uniform(String name) {
		return name.replaceAll("[._:-]", "").toLowerCase(Locale.ROOT);
	}

	/** Adds the name of an annotation, which is read before its method can run. */
	public void add(String name) {
		this.names.add(name);
	}

	public boolean contains(String name) {
		return this.names.contains(name) || this.keys.contains(keyOf(name));
	}

	/** The key under which the properties of a name are set, if there are any. */
	public String keyOf(String name) {
		if (this.keys.contains(name)) {
			return name;
		}
		String key = uniform(name);
		return (this.keys.contains(key) && fitting(key).stream().allMatch(name::equals)) ? key : name;
	}

	/** The keys without an effect, each with the names that fit it: none, or several. */
	public Map<String, List<String>> unused() {
		Map<String, List<String>> unused = new TreeMap<>();
		this.keys.stream().filter((key) -> !this.names.contains(key)).forEach((key) -> unused.put(key, fitting(key)));
		unused.values().removeIf((fitting) -> fitting.size() == 1);
		return unused;
	}

	private List<String> fitting(String key) {
		return this.names.stream().filter((name) -> uniform(name).equals(key)).sorted().toList();
	}

}
