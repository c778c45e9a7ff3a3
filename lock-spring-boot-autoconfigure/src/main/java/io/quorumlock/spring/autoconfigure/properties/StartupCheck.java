package io.quorumlock.spring.autoconfigure.properties;

/** What to do if too few nodes are usable when the application starts. */
public enum StartupCheck {

	/** Nothing: locks work as soon as enough nodes are usable. */
	NONE,

	WARN,

	/** Do not start. */
	FAIL

}
