package io.quorumlock;

import java.io.Serializable;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.quorumlock.internal.ReadWriteLockNames;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a lock by a name and optional keys. The name is fixed in the code, such as
 * {@code orders}. A key comes from the data, such as the id of an order. Locks with the
 * same name and different keys do not block each other.
 * <p>
 * A name consists of letters, digits and {@code . _ - :}. It cannot contain {@code /},
 * which separates the name from the key, so two different locks never have the same
 * stored name. A lock with several keys is acquired for all of its keys or for none.
 *
 * @param name the name, such as {@code orders}
 * @param keys the keys, such as {@code 42}, sorted and without duplicates. The list is
 * empty for a lock without a key
 * @param scope whether other applications that use the same store compete for the lock
 * too
 */
public record LockName(String name, List<String> keys, LockScope scope) implements Serializable {

	/** The maximum length of a name. */
	public static final int MAX_NAME_LENGTH = 200;

	/** The maximum length of a key. */
	public static final int MAX_KEY_LENGTH = 1000;

	/** The maximum number of keys in one lock. */
	public static final int MAX_KEYS = 100;

	/** The reserved name of the locks that leaders hold. The role is the key. */
	private static final String ROLE = "@role";

	/**
	 * The reserved name of the locks that guard the saved state of a job. The key
	 * identifies the job.
	 */
	private static final String JOB = "@job";

	/** Matches characters that would break a log line or be invisible in it. */
	private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

	private static final String LEGAL_PUNCTUATION = "._-:";

	/**
	 * Creates a lock name. Prefer {@link #of(String, String)} and the other factory
	 * methods, which also refuse the names that are reserved for roles and jobs.
	 * @throws IllegalArgumentException if the name has an illegal character or length, if
	 * a key is blank, too long or not well-formed UTF-16, or if there are too many keys
	 */
	public LockName {
		if (ROLE.equals(name)) {
			requireLegal("role", (keys.size() == 1) ? keys.get(0) : null);
		}
		else if (!JOB.equals(name)) {
			requireLegal("lock name", (name != null) ? ReadWriteLockNames.withoutPart(name) : null);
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
	 * Returns the name of a lock without a key.
	 * @param name the name, such as {@code invoices}
	 * @return the lock name
	 */
	public static LockName of(String name) {
		return new LockName(requireLegal("lock name", name), List.of(), LockScope.APPLICATION);
	}

	/**
	 * Returns the name of a lock with one key.
	 * @param name the name, such as {@code orders}
	 * @param key the key, such as the id of an order
	 * @return the lock name
	 */
	public static LockName of(String name, String key) {
		return of(name, List.of(Objects.requireNonNull(key, "'key' must not be null")));
	}

	/**
	 * Returns the name of a lock with several keys, which are acquired together or not at
	 * all. The order of the keys does not matter.
	 * @param name the name, such as {@code accounts}
	 * @param keys at least one key. Duplicates are ignored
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
	 * Returns the key that an annotated method locks when its key is a byte array. Use it
	 * to take the same lock from code. The key is {@code (bytes)}, followed by the
	 * SHA-256 of the bytes in hexadecimal.
	 * @param bytes the data, of any length except zero
	 * @return the key
	 * @throws IllegalArgumentException if the array is empty
	 */
	public static String keyOf(byte[] bytes) {
		return ArrayDigest.of(bytes);
	}

	/**
	 * Returns the key that an annotated method locks when its key is a character array.
	 * The key is {@code (chars)}, followed by the hexadecimal SHA-256 of the UTF-16 code
	 * units, high byte first. It differs from the key for a string with the same
	 * characters.
	 * @param chars the data, of any length except zero
	 * @return the key
	 * @throws IllegalArgumentException if the array is empty
	 */
	public static String keyOf(char[] chars) {
		return ArrayDigest.of(chars);
	}

	/**
	 * Returns the name of the lock that the leader of a role holds. The name is reserved,
	 * so it cannot collide with a lock of the application. This method is internal and
	 * may change in any version.
	 * @param role the name of the role
	 * @return the lock name
	 * @hidden
	 */
	public static LockName ofRole(String role) {
		return new LockName(ROLE, List.of(requireLegal("role", role)), LockScope.APPLICATION);
	}

	/**
	 * Returns the name of the lock that guards the saved state of a job. For example, an
	 * instance holds this lock briefly to pause the job. The name is reserved, so it
	 * cannot collide with a lock of the application. This method is internal and may
	 * change in any version.
	 * @param job the name of the job
	 * @return the lock name
	 * @hidden
	 */
	public static LockName ofJob(String job) {
		return new LockName(JOB, List.of(job), LockScope.APPLICATION);
	}

	/**
	 * Returns whether this name was created by {@link #ofJob}. This method is internal
	 * and may change in any version.
	 * @return {@code true} if this lock guards the saved state of a job
	 * @hidden
	 */
	public boolean isOfJob() {
		return JOB.equals(this.name);
	}

	/**
	 * Returns the name of the ordinary lock that represents one permit of this lock. The
	 * first permit is this lock itself, so a holder that requested the lock without
	 * permits occupies a permit too. This method is internal and may change in any
	 * version.
	 * @param number the number of the permit, starting at 1
	 * @return the lock name of the permit
	 * @hidden
	 */
	public LockName permit(int number) {
		return (number == 1) ? this : new LockName(this.name + ":permit-" + number, this.keys, this.scope);
	}

	/**
	 * Returns whether this is the lock of a role. Unlike the holder of an ordinary lock,
	 * a leader may run several pieces of work at the same time. This method is internal
	 * and may change in any version.
	 * @return {@code true} if this name was created by {@link #ofRole}
	 * @hidden
	 */
	public boolean isRole() {
		return ROLE.equals(this.name);
	}

	/**
	 * Returns a lock name with the same name and keys in the given scope.
	 * @param other the scope
	 * @return the lock name
	 */
	public LockName in(LockScope other) {
		return (other != this.scope) ? new LockName(this.name, this.keys, other) : this;
	}

	/**
	 * Returns whether the holder of this lock also holds the given lock. A lock with keys
	 * does not cover the lock of the same name without a key. This method is internal and
	 * may change in any version.
	 * @param other another lock name
	 * @return {@code true} if the other lock has the same name and scope, and no key that
	 * this lock lacks
	 * @hidden
	 */
	public boolean covers(LockName other) {
		return this.name.equals(other.name) && this.scope == other.scope && this.keys.containsAll(other.keys)
				&& this.keys.isEmpty() == other.keys.isEmpty();
	}

	/**
	 * Checks that a string is valid as a lock name, a namespace or a role. This method is
	 * internal and may change in any version.
	 * @param what the kind of name, such as "role", for the message of the exception
	 * @param text the string to check
	 * @return the same string
	 * @throws IllegalArgumentException if the string has an illegal character or length
	 * @hidden
	 */
	public static String requireLegal(String what, @Nullable String text) {
		if (text == null || !isLegal(text)) {
			throw new IllegalArgumentException("The " + what + " " + quoted(text) + " must be 1 to " + MAX_NAME_LENGTH
					+ " of the characters a-z A-Z 0-9 . _ - : (put values from data into the key)");
		}
		return text;
	}

	// Avoids a regular expression, because this runs for every call of a locked method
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

	private static boolean isLegal(char character) {
		return (character >= 'a' && character <= 'z') || (character >= 'A' && character <= 'Z')
				|| (character >= '0' && character <= '9') || LEGAL_PUNCTUATION.indexOf(character) >= 0;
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
					"The key of lock '" + name + "' contains half of a surrogate pair, which cannot be encoded. Do "
							+ "not cut a string in the middle of a character");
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
	 * Returns the name with its keys, such as {@code orders/42} or {@code accounts/[a,
	 * b]}. Unprintable characters are written as Unicode escapes.
	 */
	@Override
	public String toString() {
		return switch (this.keys.size()) {
			case 0 -> this.name;
			case 1 -> this.name + "/" + inOneLine(this.keys.get(0));
			default -> this.name + "/" + inOneLine(this.keys.toString());
		};
	}

	// Keys come from data, so a line break in a key must not be able to forge a log line
	private static String inOneLine(String text) {
		return UNPRINTABLE.matcher(text)
			.replaceAll((found) -> found.group()
				.chars()
				.mapToObj((character) -> "\\\\u%04x".formatted(character))
				.collect(Collectors.joining()));
	}

}
