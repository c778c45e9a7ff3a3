package io.quorumlock.quorum.engine;

import io.quorumlock.LockName;

/**
 * A pattern for lock names, such as {@code orders}, or {@code report-*} for all names
 * with that prefix.
 *
 * @param text a name in which each {@code *} stands for zero or more characters
 */
public record NamePattern(String text) {

	private static final char ANY = '*';

	/** Checks the pattern. */
	public NamePattern {
		if (!text.chars().allMatch((character) -> character == ANY)) {
			LockName.requireLegal("pattern without its '*',", text.replace("*", ""));
		}
		else if (text.isEmpty()) {
			throw new IllegalArgumentException("The pattern is empty: write a name, or '*' for any");
		}
	}

	/** Returns whether a lock name matches this pattern. */
	public boolean matches(String name) {
		int inText = 0;
		int inName = 0;
		int star = -1;
		int afterStar = 0;
		while (inName < name.length()) {
			if (inText < this.text.length() && this.text.charAt(inText) == ANY) {
				star = inText++;
				afterStar = inName;
			}
			else if (inText < this.text.length() && this.text.charAt(inText) == name.charAt(inName)) {
				inText++;
				inName++;
			}
			else if (star >= 0) {
				// Backtrack: let the last star match one more character
				inText = star + 1;
				inName = ++afterStar;
			}
			else {
				return false;
			}
		}
		return this.text.substring(inText).chars().allMatch((character) -> character == ANY);
	}

	@Override
	public String toString() {
		return this.text;
	}

}
