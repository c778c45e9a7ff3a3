package io.quorumlock.docs;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A property or an attribute, as a row of a table.
 */
record Row(String name, String type, Object value, String meaning) {

	/** Editors have no place for a default that is computed, so descriptions tell it. */
	private static final Pattern TOLD_DEFAULT = Pattern
		.compile(" (?:If not set, (?:it is|there is(?= no limit))|Default:) (.*?)\\.(?= [A-Z+]|$)");

	String text() {
		String byDefault = (this.value == null || this.value.equals("")) ? "" : " `" + this.value + "`";
		String rest = this.meaning;
		Matcher told = TOLD_DEFAULT.matcher(rest);
		if (byDefault.isEmpty() && told.find()) {
			byDefault = " " + told.group(1);
			rest = told.replaceFirst("");
		}
		else if (byDefault.isEmpty() && (rest.contains(" If not set, ") || rest.contains(" If empty, "))) {
			// The sentence describes a behavior and not a value, so it stays where it is
			byDefault = " not set";
		}
		return "\n| `%s`\n| `%s`\n|%s\n| %s\n".formatted(this.name, this.type, byDefault, rest);
	}

}
