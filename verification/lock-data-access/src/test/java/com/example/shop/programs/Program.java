package com.example.shop.programs;

import java.util.List;

import com.example.shop.Topic;

/**
 * A generated program.
 *
 * @param race whether another holder writes while the program runs
 */
record Program(Topic topic, boolean race, List<Step> steps) {

	List<Program> shorter() {
		return Step.shorterThan(this.steps).stream().map((fewer) -> new Program(this.topic, this.race, fewer)).toList();
	}

	@Override
	public String toString() {
		StringBuilder out = new StringBuilder();
		this.steps.forEach((step) -> step.print(out, "    "));
		return out.toString();
	}

}
