package io.quorumlock;

import java.io.Serializable;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * The name of a lock: a name that is fixed in the code, and optionally keys from the
 * data. The name consists of letters, digits and {@code . _ - :}. It cannot contain the
 * {@code /} that joins it to a key, so different pairs never result in the same text.
 * With several keys, all of them are locked, or none.
 *
 * @param name the name, such as {@code orders}
 * @param keys the keys, such as {@code 42}, in their natural order and each once; empty
 * if the name alone is locked
 * @param scope whether other applications on the same nodes compete for it, too
 */
public record LockName(String name, List<String> keys, LockScope scope) implements Serializable {

	/** The maximum length of a name. */
	public static final int MAX_NAME_LENGTH = 200;

	/** The maximum length of a key. */
	public static final int MAX_KEY_LENGTH = 1000;

	/** The maximum number of keys that are locked at once. */
	public static final int MAX_KEYS = 100;

	/**
	 * The name of all leases that stand for the leadership of a role; the role is their
	 * key.
	 */
	private static final String ROLE = "@role";

	/**
	 * The name under which instances change what they have saved of a job, which is the
	 * key.
	 */
	private static final String JOB = "@job";

	/** Characters that would break a line of a log, or be invisible in it. */
	private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

	private static final String LEGAL_MARKS = "._-:";

	/**
	 * Checks all parts. Use {@link #of(String, String)}: it refuses the name that roles
	 * have.
	 * @throws IllegalArgumentException if the name has an illegal character or length, a
	 * key is blank, too long or not well-formed, or there are too many
	 */
	public LockName {
		if (ROLE.equals(name)) {
			requireLegal("role", (keys.size() == 1) ? keys.get(0) : null);
		}
		else if (!JOB.equals(name)) {
			requireLegal("lock name", name);
		}
		for (String key : keys) {
			requireKey(name, key);
		}
		keys = List.copyOf((keys.size() > 1) ? new TreeSet<>(keys) : keys);
		if (keys.size() > MAX_KEYS) {
			throw new IllegalArgumentException("Lock '" + name + "' has " + keys.size() + " keys, but at most "
					+ MAX_KEYS + " are allowed: lock something that they have in common");
		}
	}

	/**
	 * A name without a key.
	 * @param name the name
	 * @return the lock name
	 */
	public static LockName of(String name) {
		return new LockName(requireLegal("lock name", name), List.of(), LockScope.APPLICATION);
	}

	/**
	 * A name with a key.
	 * @param name the name
	 * @param key the key
	 * @return the lock name
	 */
	public static LockName of(String name, String key) {
		return of(name, List.of(Objects.requireNonNull(key, "'key' must not be null")));
	}

	/**
	 * A name with several keys, all of which are locked or none. Their order does not
	 * matter.
	 * @param name the name
	 * @param keys the keys, at least one; duplicates count once
	 * @return the lock name
	 */
	public static LockName of(String name, Collection<String> keys) {
		requireLegal("lock name", name);
		if (keys.isEmpty()) {
			throw new IllegalArgumentException(
					"Lock '" + name + "' has an empty collection of keys: pass at least one, or lock the name alone");
		}
		return new LockName(name, List.copyOf(keys), LockScope.APPLICATION);
	}

	/**
	 * The key that an annotated method locks for an array of bytes: {@code (bytes)},
	 * followed by the SHA-256 of the bytes in hexadecimal.
	 * @param bytes the data, of any length except zero
	 * @return the key
	 * @throws IllegalArgumentException if the array is empty
	 */
	public static String keyOf(byte[] bytes) {
		return ArrayDigest.of(bytes);
	}

	/**
	 * The key that an annotated method locks for an array of characters: {@code (chars)},
	 * followed by the SHA-256 of their UTF-16 code units, high byte first, in
	 * hexadecimal. It differs from the key of a string with the same characters.
	 * @param chars the data, of any length except zero
	 * @return the key
	 * @throws IllegalArgumentException if the array is empty
	 */
	public static String keyOf(char[] chars) {
		return ArrayDigest.of(chars);
	}

	/**
	 * The name under which instances compete for a role. No other lock name equals it.
	 * @param role the role
	 * @return the lock name
	 */
	public static LockName ofRole(String role) {
		return new LockName(ROLE, List.of(requireLegal("role", role)), LockScope.APPLICATION);
	}

	/**
	 * The lock that is held for a moment to pause a job. No other lock name equals it.
	 * @param job the name of the job
	 * @return the name
	 */
	public static LockName ofJob(String job) {
		return new LockName(JOB, List.of(job), LockScope.APPLICATION);
	}

	/**
	 * Whether this is {@linkplain #ofJob such a lock}.
	 * @return {@code true} if it is
	 */
	public boolean isOfJob() {
		return JOB.equals(this.name);
	}

	/**
	 * The ordinary lock that stands for one permit of this one. The first is this lock
	 * itself, so that an instance which knows no permits counts as well.
	 * @param number the number of the permit, from 1
	 * @return the name
	 */
	public LockName permit(int number) {
		return (number == 1) ? this : new LockName(this.name + ":permit-" + number, this.keys, this.scope);
	}

	/**
	 * Whether this is the name of a role, whose leader may do several things at a time.
	 * @return {@code true} if it is
	 */
	public boolean isRole() {
		return ROLE.equals(this.name);
	}

	/**
	 * The same name and keys in another scope.
	 * @param other the scope
	 * @return the lock name
	 */
	public LockName in(LockScope other) {
		return (other != this.scope) ? new LockName(this.name, this.keys, other) : this;
	}

	/**
	 * Whether a holder of this lock also holds another one.
	 * @param other another lock name
	 * @return {@code true} if the other has the same name and scope, and no additional
	 * key
	 */
	public boolean covers(LockName other) {
		return this.name.equals(other.name) && this.scope == other.scope && this.keys.containsAll(other.keys)
				&& this.keys.isEmpty() == other.keys.isEmpty();
	}

	/**
	 * Refuses a text that cannot be a name, a namespace or a role.
	 * @param what what the text is, for the message
	 * @param text the text
	 * @return the text
	 * @throws IllegalArgumentException if it has an illegal character or length
	 */
	public static String requireLegal(String what, @Nullable String text) {
		if (text == null || !isLegal(text)) {
			throw new IllegalArgumentException("The " + what + " " + quoted(text) + " must be 1 to " + MAX_NAME_LENGTH
					+ " of the characters a-z A-Z 0-9 . _ - : (put values from data into the key)");
		}
		return text;
	}

	// Not a regular expression, as every call of a locked method comes here
	private static boolean isLegal(String text) {
		if (text.isEmpty() || text.length() > MAX_NAME_LENGTH) {
			return false;
		}
		for (int i = 0; i < text.length(); i++) {
			if (!isLegal(text.charAt(i))) {
				return false;
			}
		}
		return true;
	}

	private static boolean isLegal(char mark) {
		return (mark >= 'a' && mark <= 'z') || (mark >= 'A' && mark <= 'Z') || (mark >= '0' && mark <= '9')
				|| LEGAL_MARKS.indexOf(mark) >= 0;
	}

	private static void requireKey(String name, String key) {
		if (key.isBlank()) {
			throw new IllegalArgumentException(
					"The key of lock '" + name + "' is blank: pass a value, or leave the key out");
		}
		if (key.length() > MAX_KEY_LENGTH) {
			throw new IllegalArgumentException("The key of lock '" + name + "' has " + key.length()
					+ " characters, at most " + MAX_KEY_LENGTH + " are allowed: use an id, or a hash of the text. "
					+ "A key that is a byte[] is hashed for you; in code, call LockName.keyOf(bytes)");
		}
		if (hasLoneSurrogate(key)) {
			throw new IllegalArgumentException(
					"The key of lock '" + name + "' contains half of a surrogate pair, which cannot be encoded");
		}
	}

	private static boolean hasLoneSurrogate(String text) {
		int point;
		for (int i = 0; i < text.length(); i += Character.charCount(point)) {
			point = text.codePointAt(i);
			if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
				return true;
			}
		}
		return false;
	}

	private static String quoted(@Nullable String text) {
		if (text == null) {
			return "(null)";
		}
		String shown = (text.length() <= 40) ? text : text.substring(0, 40) + "…";
		return "'" + UNPRINTABLE.matcher(shown).replaceAll("?") + "'";
	}

	/**
	 * The name with its keys: {@code orders/42}, or {@code accounts/[a, b]}. Characters
	 * that would break a line are escaped, as in Java.
	 */
	@Override
	public String toString() {
		return switch (this.keys.size()) {
			case 0 -> this.name;
			case 1 -> this.name + "/" + inOneLine(this.keys.get(0));
			default -> this.name + "/" + inOneLine(this.keys.toString());
		};
	}

	// Keys come from data, which must not be able to forge a line of a log
	private static String inOneLine(String text) {
		return UNPRINTABLE.matcher(text)
			.replaceAll((found) -> found.group()
				.chars()
				.mapToObj((mark) -> "\\\\u%04x".formatted(mark))
				.collect(Collectors.joining()));
	}

}
