package io.quorumlock.spring.schedule.stored;

import java.util.regex.Pattern;

/**
 * Masks the passwords in the message of an application's exception. It recognizes the
 * credentials in a URI, a setting such as {@code password=…}, and the value of an
 * {@code Authorization} header. Masking a text again does not change it.
 */
final class PasswordMasker {

	private static final String MASK = "******";

	/** A user and a colon, which is not followed by a port. */
	private static final String USER = "[^\\s/?#:@\\[]*+:(?!\\d{1,5}+(?![\\w%@!$*+~^-]))(?![/?#])";

	/** A password of two or three words, which do not begin another URI. */
	private static final String WORDS = "(?![^@]{0,2000}://)[^\\s@]*+(?: [^\\s@]*+)?? \\S{0,2000}";

	/**
	 * The credentials that follow a scheme. A URI that an exception quotes is often
	 * invalid because its password has a slash, a space or an at sign.
	 */
	private static final Pattern URI = Pattern
		.compile("(?<=://)(?:(?:[^\\s/?#:@]++@)?+" + USER + "\\S{0,2000}|" + USER + WORDS + "|[^\\s/?#]+)(?=@)");

	/** The credentials in the URL of an Oracle database. */
	private static final Pattern ORACLE = Pattern
		.compile("(jdbc:oracle:\\w++:)[^\\s@/:]++/(?:\"[^\"]*+\"|[^\\s@]++)(?=@)");

	/**
	 * What follows a key in a setting or in JSON. It does not match a sentence such as
	 * "password: must not be blank", or MySQL's "(using password: YES)".
	 */
	private static final String ASSIGNMENT = "(?:\\\\?+[\"'])?+ ?+(?:= ?+|: ?+(?!(?-i:[a-z]++ \\w|YES\\)|NO\\))))";

	private static final String KEY = "(?:password\\d?+|passwd|pwd|passphrase|secret|(?:api|access|secret|account)"
			+ "[_-]?+key)" + ASSIGNMENT + "|(?:token|credentials?+|signature|\\bsig)(?:=(?!\\d++\\b)"
			+ "|[\"'] ?+: ?+(?=[\"']))|authorization[\"']?+ ?+[=:] ?+[\\[\"']?+(?:basic|bearer) "
			+ "|\\bbearer (?=\\S{0,100}\\d)";

	/** A value that ends at a space, unless a semicolon begins the next setting. */
	private static final String BARE = "[^\\s&;\"'{](?:[^\\s&;]|;(?![\\w. -]{0,50}=)(?=\\S))*+"
			+ "(?:(?: [^\\s&;=]++){1,3}(?=;\\w))?+";

	/** A key, and a value that is in double quotes, single quotes or braces, or bare. */
	private static final Pattern SETTING = Pattern
		.compile("(?i)(" + KEY + ")(?:(\")(?:\\\\.|[^\"])++|(')[^']++|(\\{)[^}]++|" + BARE + ")");

	private PasswordMasker() {
	}

	static String mask(String text) {
		// A mask can join the parts of a text into a form that is recognized too
		String masked = text;
		String before;
		do {
			before = masked;
			masked = maskOnce(before);
		}
		while (!masked.equals(before));
		return masked;
	}

	private static String maskOnce(String text) {
		String masked = SETTING.matcher(text).replaceAll("$1$2$3$4" + MASK);
		masked = ORACLE.matcher(masked).replaceAll("$1" + MASK);
		return URI.matcher(masked).replaceAll(MASK);
	}

}
