package io.quorumlock.simulation;

import java.util.Collections;
import java.util.List;

import io.quorumlock.node.SavedValue;

/**
 * What holders of one lock have read and saved. Values are numbered by their holders, so
 * that each one tells which came before it.
 */
final class CheckpointRegister {

	private final String name;

	private SavedValue confirmed = SavedValue.NONE;

	private SavedValue found = SavedValue.NONE;

	private long latestReader;

	/** The latest value that a node had when it lost data. */
	private SavedValue endangered = SavedValue.NONE;

	/** The latest value that each quorum still had after the last loss of data. */
	private SavedValue survivor = SavedValue.NONE;

	CheckpointRegister(String name) {
		this.name = name;
	}

	/** Turns the text of a checkpoint into a numbered value. */
	static SavedValue parse(String text) {
		String[] parts = text.split(" ");
		return new SavedValue(Long.parseLong(parts[0]), Long.parseLong(parts[1]), "");
	}

	void beforeLoss(SimulatedNode node) {
		this.endangered = Collections.max(List.of(this.endangered, valueOn(node)));
	}

	void afterLoss(List<SimulatedHost> hosts, int quorum) {
		this.survivor = hosts.stream().map((host) -> valueOn(host.node())).sorted().toList().get(quorum - 1);
	}

	private SavedValue valueOn(SimulatedNode node) {
		return node.name(this.name)
			.savedValues()
			.values()
			.stream()
			.map((value) -> value.saved().value())
			// The stored text begins with the retention
			.map((text) -> parse(text.substring(text.indexOf(' ') + 1)))
			.findAny()
			.orElse(SavedValue.NONE);
	}

	/**
	 * Returns what is left of a value at least. If a node has lost it, that is the value
	 * that each quorum still has (guarantees.adoc#one-server).
	 */
	private SavedValue leftOf(SavedValue value) {
		return (value.compareTo(this.endangered) > 0) ? value : Collections.min(List.of(value, this.survivor));
	}

	/**
	 * The latest value that a holder has read, or was told to be saved.
	 */
	SavedValue known() {
		return (this.found.compareTo(this.confirmed) > 0) ? this.found : this.confirmed;
	}

	/** Returns the highest token with which a holder has read. */
	long latestReader() {
		return this.latestReader;
	}

	/**
	 * A holder was told that it has saved a value.
	 * @param isOrdered whether the holders of lower and higher tokens were promised to
	 * come before and after this holder
	 */
	void saved(SavedValue value, boolean isOrdered) {
		if (isOrdered && leftOf(value).equals(value) && value.token() < this.latestReader
				&& value.compareTo(this.found) > 0) {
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
		if (value.compareTo(leftOf(before)) < 0) {
			throw new Violation("I12", "The holder of " + this.name + " with token " + reader + " has read " + value
					+ " although " + before + " was known before");
		}
		if (reader >= this.latestReader) {
			this.latestReader = reader;
			this.found = value;
		}
	}

}
