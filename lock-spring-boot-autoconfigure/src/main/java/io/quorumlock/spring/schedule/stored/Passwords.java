package io.quorumlock.spring.schedule.stored;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Masks the passwords in the message of an application's exception. It recognizes the
 * credentials in a URI, a setting such as {@code password=…}, and the value of an
 * {@code Authorization} header. Masking a text again does not change it.
 */
final class Passwords {

	private static final String MASK = "******";

	/** The part of a URI that follows its scheme. */
	private static final Pattern URI = Pattern.compile("(?<=://)\\S++");

	/** A user and a colon, which is not followed by a port. */
	private static final Pattern USER = Pattern.compile("[^/?#:\\[]*+:(?!\\d{1,5}+(?![\\w%@!$*+~^-]))(?![/?#]|$)");

	/** The credentials in the URL of an Oracle database. */
	private static final Pattern ORACLE = Pattern.compile("(jdbc:oracle:\\w++:)[^\\s@/:]++/[^\\s@]++(?=@)");

	/** MySQL says "using password: YES" when it denies access. */
	private static final String KEY = "(?:password|passwd|pwd|passphrase)(?:[\"']?+ ?+[=:] ?+)(?!(?:YES|NO)\\))"
			+ "|(?:secret|token|(?:api|access|secret|account)[_-]?+key|credentials?+|signature|\\bsig)"
			+ "(?:=|[\"'] ?+: ?+(?=[\"']))|authorization[\"']?+ ?+[=:] ?+[\\[\"']?+(?:basic|bearer) ";

	/** A key, and a value that is in double quotes, single quotes or braces, or bare. */
	private static final Pattern SETTING = Pattern
		.compile("(?i)(" + KEY + ")(?:(\")(?:\\\\.|[^\"])++|(')[^']++|(\\{)[^}]++|[^\\s&;\"'{][^\\s&;]*+)");

	private Passwords() {
	}

	static String mask(String text) {
		String masked = SETTING.matcher(text).replaceAll("$1$2$3$4" + MASK);
		masked = ORACLE.matcher(masked).replaceAll("$1" + MASK);
		return URI.matcher(masked).replaceAll((uri) -> Matcher.quoteReplacement(withoutUser(uri)));
	}

	/**
	 * A URI that an exception quotes is often invalid because its password has a slash or
	 * an at sign, so the credentials reach up to the last at sign.
	 */
	private static String withoutUser(MatchResult uri) {
		String rest = uri.group();
		int at = rest.lastIndexOf('@');
		if (USER.matcher(rest).lookingAt()) {
			// Without an at sign, the text was cut within the password
			return MASK + ((at >= 0) ? rest.substring(at) : "");
		}
		boolean hasUser = at >= 0 && (rest.lastIndexOf('/', rest.indexOf('@')) < 0 || rest.lastIndexOf("://", at) >= 0);
		return hasUser ? MASK + rest.substring(at) : rest;
	}

}
