package com.example.shop.programs;

/** An attribute of one entity, such as {@code cart1.lines}. */
record Slot(Variable owner, Attribute attribute) {

	@Override
	public String toString() {
		return this.owner + "." + this.attribute.name();
	}

}
