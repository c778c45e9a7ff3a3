package io.quorumlock.spring.autoconfigure;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * Finds the property that a user means by a guessed name. A guess uses another word for
 * the setting, as in {@code lock.ttl}, or adds a group, as in {@code lock.redis.nodes}.
 * The whole name has to match, so {@code lock.door.ttl} is not a guess.
 * <p>
 * Names are compared as their <em>letters</em>: what follows {@code lock}, in lower case
 * and without dots and dashes. Properties and environment variables are then alike.
 */
final class PropertyGuessResolver {

	/** A group that does not exist, because its settings are directly below "lock". */
	private static final Pattern ADDED_GROUP = Pattern.compile("redisson|redis|redlock|lettuce|quorum|store|defaults?");

	private static final Pattern UNIT = Pattern.compile("(in)?(ms|millis|milliseconds|secs?|seconds|minutes)$");

	private static final Pattern WATCHDOG = Pattern
		.compile("(watchdog|(auto|lease)?renew(al)?|heartbeat)(enabled|(renew(al)?)?(interval|period)|timeout|ttl)?");

	private static final List<Synonym> SYNONYMS = List.of(
			new Synonym("ttl|timetolive|(expiry|expire|expiration)(time)?|lease(duration|ttl)?|(lock)?atmostfor",
					"lease-time"),
			new Synonym("(lock)?atleastfor", "min-hold"), new Synonym("(wait|acquire)?timeout", "wait-time"),
			new Synonym("node|(url|uri|host|server|endpoint)s?|address(es)?", "nodes"),
			new Synonym("majority|quorumsize|minnodes", "quorum"),
			new Synonym("(clock)?driftfactor", "clock-drift.ratio"));

	/** These words have their meaning only in an added group. */
	private static final List<Synonym> SYNONYMS_IN_A_GROUP = List.of(
			new Synonym("port|database|enabled|mode|type", "nodes"), new Synonym("user", "username"),
			new Synonym("(key)?prefix", "namespace"), new Synonym("(ssl|tls)(enabled|bundle)?", "ssl.bundle"),
			new Synonym("(command|connect|connection)timeout", "store-timeout"));

	/** The known properties by their letters. */
	private final Map<String, String> known;

	/** Takes the known properties without their prefix, such as {@code ssl.bundle}. */
	PropertyGuessResolver(Collection<String> properties) {
		this.known = properties.stream()
			.collect(Collectors.toMap((name) -> name.replaceAll("[.-]", ""), (name) -> name, (first, second) -> first));
	}

	/** Returns whether a word is another name for a setting, in whichever group. */
	static boolean isSynonym(String letters, String setting) {
		return setting.equals(lookUp(SYNONYMS, letters));
	}

	/** Returns what is meant, or {@code null} if the name is correct or is no guess. */
	@Nullable Meaning resolve(String letters) {
		return this.known.containsKey(letters) ? null : find(UNIT.matcher(letters).replaceFirst(""));
	}

	private @Nullable Meaning find(String letters) {
		if (WATCHDOG.matcher(letters).matches()) {
			return new Meaning("lease-time", " The watchdog always renews a lock after a third of that time.");
		}
		String property = this.known.containsKey(letters) ? this.known.get(letters) : lookUp(SYNONYMS, letters);
		if (property != null && this.known.containsValue(property)) {
			return new Meaning(property, "");
		}
		Matcher group = ADDED_GROUP.matcher(letters);
		if (!group.lookingAt()) {
			return null;
		}
		String rest = letters.substring(group.end());
		String inGroup = lookUp(SYNONYMS_IN_A_GROUP, rest);
		return (inGroup != null) ? new Meaning(inGroup, "") : find(rest);
	}

	private static @Nullable String lookUp(List<Synonym> synonyms, String letters) {
		return synonyms.stream()
			.filter((each) -> letters.matches(each.pattern()))
			.map(Synonym::property)
			.findFirst()
			.orElse(null);
	}

	/**
	 * What a guess means.
	 *
	 * @param property the correct name, without its prefix
	 * @param explanation a sentence to append to the advice, or an empty string
	 */
	record Meaning(String property, String explanation) {
	}

	private record Synonym(String pattern, String property) {
	}

}
