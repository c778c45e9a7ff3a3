package io.quorumlock.node.connection;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sanitizes the error message of a server, so that it can be shown. A server may repeat
 * what was sent, such as a session id, or a password that a mistyped URL has made a part
 * of a name. Only words and plain names are therefore kept. The messages of drivers must
 * not be passed here, because they may contain a password as a plain word.
 */
public final class ServerErrorSanitizer {

	private static final String HIDDEN = "...";

	private static final int MAX_LENGTH = 250;

	/** A quotation, which ends with the message if the server has cut it short. */
	private static final Pattern QUOTED = Pattern.compile("(?<!\\w)([\"'`])(.*?)(?:\\1(?![\\w\"'`])|$)");

	private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_.$%*-]*");

	/** A part of a URL, or a run of characters that is as long as a random id. */
	private static final Pattern SUSPECT = Pattern.compile("\\S*(?:[=&?/]|[:;]\\S|\\p{Alnum}{20})\\S*");

	private ServerErrorSanitizer() {
	}

	/** Returns the first line of a message, without what could be a secret. */
	public static String of(String message) {
		String line = message.lines().findFirst().orElse("");
		String names = QUOTED.matcher(line.substring(0, Math.min(line.length(), MAX_LENGTH)))
			.replaceAll((quoted) -> Matcher.quoteReplacement(NAME.matcher(quoted.group(2)).matches() ? quoted.group()
					: quoted.group(1) + HIDDEN + quoted.group(1)));
		return SUSPECT.matcher(names).replaceAll(HIDDEN).strip();
	}

}
