package com.example.shop.programs;

import java.util.List;
import java.util.Random;

import com.example.shop.Topic;

/**
 * Draws the parts of one program. Faults need several steps that meet at one attribute,
 * so the choices prefer one slot, and the entities at its other end.
 */
final class Choices {

	private final Random random;

	private final Topic topic;

	private final Slot focus;

	Choices(Random random, Topic topic) {
		this.random = random;
		this.topic = topic;
		Class<?> type = oneIn(2) ? topic.entities().get(0) : oneOf(topic.entities());
		this.focus = new Slot(oneIn(8) ? Variable.ofNew(type) : new Variable(type, 1), oneOf(Attribute.of(type)));
	}

	Topic topic() {
		return this.topic;
	}

	int below(int bound) {
		return this.random.nextInt(bound);
	}

	boolean oneIn(int cases) {
		return below(cases) == 0;
	}

	<T> T oneOf(List<T> candidates) {
		return candidates.get(below(candidates.size()));
	}

	Variable variable(Class<?> type) {
		return oneIn(4) ? Variable.ofNew(type) : new Variable(type, oneOf(List.of(1, 1, 1, 2, 2, 3)));
	}

	Slot focus() {
		return this.focus;
	}

	Slot slot() {
		if (oneIn(2)) {
			return this.focus;
		}
		Attribute attribute = this.focus.attribute();
		Class<?> type = (attribute.isAssociation() && !oneIn(3)) ? attribute.target() : oneOf(this.topic.entities());
		return new Slot(variable(type), oneOf(Attribute.of(type)));
	}

}
