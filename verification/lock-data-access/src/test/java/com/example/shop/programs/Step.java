package com.example.shop.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A statement of a program, or a block that runs further steps.
 *
 * @param text the statement, or the head of the block, as a failure prints it
 * @param action receives the run, and the body of the block
 * @param essential whether the program needs this block to be a valid test
 */
record Step(String text, BiConsumer<Run, List<Step>> action, List<Step> body, boolean essential) {

	static Step of(String text, Consumer<Run> action) {
		return new Step(text, (run, body) -> action.accept(run), List.of(), false);
	}

	Step withBody(List<Step> steps) {
		return new Step(this.text, this.action, steps, this.essential);
	}

	Step asEssential() {
		return new Step(this.text, this.action, this.body, true);
	}

	void print(StringBuilder out, String indent) {
		out.append(indent).append(this.text);
		if (!this.body.isEmpty()) {
			out.append(" {\n");
			this.body.forEach((step) -> step.print(out, indent + "    "));
			out.append(indent).append('}');
		}
		out.append('\n');
	}

	/** Returns each variant of the steps that lacks one statement or one block. */
	static List<List<Step>> shorterThan(List<Step> steps) {
		List<List<Step>> variants = new ArrayList<>();
		for (int i = 0; i < steps.size(); i++) {
			Step step = steps.get(i);
			if (!step.essential) {
				variants.add(replace(steps, i, List.of()));
				if (!step.body.isEmpty()) {
					variants.add(replace(steps, i, step.body));
				}
			}
			for (List<Step> body : shorterThan(step.body)) {
				variants.add(replace(steps, i, List.of(step.withBody(body))));
			}
		}
		return variants;
	}

	private static List<Step> replace(List<Step> steps, int index, List<Step> replacement) {
		List<Step> result = new ArrayList<>(steps);
		result.remove(index);
		result.addAll(index, replacement);
		return result;
	}

}
