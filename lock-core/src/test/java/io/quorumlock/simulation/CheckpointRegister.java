package io.quorumlock.simulation;

import io.quorumlock.node.SavedValue;

/**
 * What holders of one lock have read and saved. Values are numbered by their holders, so
 * that each one tells which came before it.
 */
final class CheckpointRegister {

	private final String name;

	/** Whether a former holder must not be told that it has saved a value. */
	private final boolean formerRefused;

	private SavedValue confirmed = SavedValue.NONE;

	private SavedValue found = SavedValue.NONE;

	private long latestReader;

	CheckpointRegister(String name, boolean formerRefused) {
		this.name = name;
		this.formerRefused = formerRefused;
	}

	/**
	 * The latest value that a holder has read, or was told to be saved.
	 */
	SavedValue known() {
		return (this.found.compareTo(this.confirmed) > 0) ? this.found : this.confirmed;
	}

	void saved(SavedValue value) {
		if (this.formerRefused && value.token() < this.latestReader && value.compareTo(this.found) > 0) {
			throw new Violation("I12", "The holder of " + this.name + " with token " + this.latestReader + " had read "
					+ this.found + " when a former one was told that it had saved " + value);
		}
		this.confirmed = (value.compareTo(this.confirmed) > 0) ? value : this.confirmed;
	}

	/**
	 * A holder has read a value.
	 * @param reader the token of the holder
	 * @param before what was known when it asked
	 * @param value what it read
	 */
	void read(long reader, SavedValue before, SavedValue value) {
		if (value.compareTo(before) < 0) {
			throw new Violation("I12", "The holder of " + this.name + " with token " + reader + " has read " + value
					+ " although " + before + " was known before");
		}
		if (reader >= this.latestReader) {
			this.latestReader = reader;
			this.found = value;
		}
	}

}
