package io.quorumlock.benchmark;

import java.util.List;

/**
 * The values that the rounds of a benchmark have measured for one figure.
 *
 * @param values at least one value. The record keeps them in ascending order
 */
public record Rounds(List<Double> values) {

	/** Sorts the values. */
	public Rounds {
		values = values.stream().sorted().toList();
	}

	/** Returns the middle value, or the mean of the two in the middle. */
	public double median() {
		return (this.values.get(last() / 2) + this.values.get(this.values.size() / 2)) / 2;
	}

	/** Returns the value at which the middle half of the rounds begins. */
	public double lowerQuartile() {
		return this.values.get(last() / 4);
	}

	/** Returns the value at which the middle half of the rounds ends. */
	public double upperQuartile() {
		return this.values.get(last() - last() / 4);
	}

	double smallest() {
		return this.values.get(0);
	}

	double largest() {
		return this.values.get(last());
	}

	private int last() {
		return this.values.size() - 1;
	}

}
