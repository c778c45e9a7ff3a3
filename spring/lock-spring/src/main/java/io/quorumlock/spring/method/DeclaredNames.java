package io.quorumlock.spring.method;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.LockName;

/**
 * The names of locks or roles that annotations and properties declare. This class matches
 * each name to the key under which its properties are set.
 * <p>
 * An environment variable loses capitals and dashes, so the key {@code nightlyreport}
 * also stands for {@code nightlyReport} or {@code nightly-report}. If two names match
 * such a key, it applies to neither. Thread-safe.
 */
public final class DeclaredNames {

	private final Set<String> keys;

	private final Set<String> names = ConcurrentHashMap.newKeySet();

	public DeclaredNames(Collection<String> keys) {
		this.keys = new TreeSet<>(keys);
	}

	/**
	 * Returns a name or pattern as an environment variable spells it: in lower case and
	 * without separators.
	 */
	public static String uniform(String name) {
		return name.replaceAll("[._:-]", "").toLowerCase(Locale.ROOT);
	}

	/**
	 * Returns the property that changes a setting of one lock, for messages. A role has
	 * only the general property.
	 */
	public static String propertyOf(LockName lock, String setting) {
		if (lock.isRole()) {
			return "lock." + setting;
		}
		String name = lock.name();
		return "lock.locks" + (name.matches("[A-Za-z0-9-]+") ? "." + name : "[" + name + "]") + "." + setting;
	}

	/**
	 * Adds a name from an annotation. An annotation is always read before its method
	 * runs.
	 */
	public void add(String name) {
		this.names.add(name);
	}

	public boolean contains(String name) {
		return this.names.contains(name) || this.keys.contains(keyOf(name));
	}

	/**
	 * Returns the key under which the properties of a name are set, or the name itself if
	 * no other key applies.
	 */
	public String keyOf(String name) {
		if (this.keys.contains(name)) {
			return name;
		}
		String key = uniform(name);
		return (this.keys.contains(key) && fitting(key).stream().allMatch(name::equals)) ? key : name;
	}

	/**
	 * Returns the keys that have no effect, each with the names that match it. A key has
	 * no effect if it matches no name or several names.
	 */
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
