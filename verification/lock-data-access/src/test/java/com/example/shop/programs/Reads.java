package com.example.shop.programs;

import java.util.List;
import java.util.Map;

import jakarta.persistence.EntityGraph;

/** Generates the steps that load and read entities. */
record Reads(Choices choose) {

	Step any() {
		return at(this.choose.slot());
	}

	Step at(Slot slot) {
		Attribute attribute = slot.attribute();
		boolean fetchable = attribute.isAssociation() || attribute.isCollection();
		return switch (this.choose.below(14)) {
			case 0 -> reference(slot.owner());
			case 1 -> all(slot.owner().type());
			case 2, 3 -> fetchable ? fetch(slot, "") : find(slot.owner());
			case 4, 5 -> (attribute.isCollection() && attribute.isAssociation())
					? fetch(slot, " and f.id <> " + (1 + this.choose.below(2))) : value(slot);
			case 6 -> fetchable ? graph(slot) : find(slot.owner());
			case 7 -> everything(slot.owner());
			default -> value(slot);
		};
	}

	private Step value(Slot slot) {
		boolean canBeKept = slot.attribute().isCollection() || Values.isMutable(slot.attribute().type());
		return value(slot, canBeKept && this.choose.oneIn(4));
	}

	static Step value(Slot slot, boolean kept) {
		return Step.of("read " + (kept ? "kept " : "") + slot,
				(run) -> run.withValue(slot, kept, (entity, value) -> run.see(slot, value)));
	}

	/** Reads all attributes of all entities that a query finds. */
	Step wholeTopic() {
		return Step.of("read all attributes of all entities", (run) -> {
			for (Class<?> type : this.choose.topic().entities()) {
				for (Object entity : query(run, type, "order by e.id")) {
					Variable variable = new Variable(type, (Long) Values.idOf(entity));
					Attribute.of(type).forEach((each) -> run.see(new Slot(variable, each), each.get(entity)));
				}
			}
		});
	}

	private static Step everything(Variable variable) {
		return Step.of("read all attributes of " + variable, (run) -> {
			for (Attribute attribute : Attribute.of(variable.type())) {
				Slot slot = new Slot(variable, attribute);
				run.withValue(slot, false, (entity, value) -> run.see(slot, value));
			}
		});
	}

	private static Step find(Variable variable) {
		return Step.of(variable + " = find()", (run) -> {
			Object entity = run.entities.find(variable.type(), variable.id());
			run.assign(variable, entity);
			run.shop.see(variable + ((entity != null) ? " exists" : " does not exist"));
		});
	}

	private static Step reference(Variable variable) {
		if (variable.id() > 1) {
			return find(variable);
		}
		return Step.of(variable + " = getReference()",
				(run) -> run.assign(variable, run.entities.getReference(variable.type(), variable.id())));
	}

	private Step all(Class<?> type) {
		String clauses = this.choose.whereOwnId(type) + "order by e.id";
		return Step.of("query from " + type.getSimpleName(),
				(run) -> run.shop.see(query(run, type, clauses).stream().map(Values::describe).toList()));
	}

	private static Step fetch(Slot slot, String condition) {
		Variable owner = slot.owner();
		String clauses = (condition.isEmpty() ? "left " : "") + "join fetch e." + slot.attribute().name()
				+ " f where e.id = " + owner.id() + condition;
		return Step.of(owner + " = query " + clauses, (run) -> query(run, owner.type(), clauses).forEach((entity) -> {
			run.assign(owner, entity);
			run.prices.fetched(entity, slot.attribute());
			if (!condition.isEmpty()) {
				run.evictCollections();
			}
			// A pending addition can later make a part look like the whole
			run.prices.compareWithRows(run.site);
		}));
	}

	private Step graph(Slot slot) {
		Variable owner = slot.owner();
		String kind = this.choose.oneOf(List.of("fetchgraph", "loadgraph"));
		return Step.of(owner + " = find() with a " + kind + " of " + slot.attribute().name(), (run) -> {
			EntityGraph<?> graph = run.entities.createEntityGraph(owner.type());
			graph.addAttributeNodes(slot.attribute().name());
			run.assign(owner,
					run.entities.find(owner.type(), owner.id(), Map.of("jakarta.persistence." + kind, graph)));
		});
	}

	private static List<?> query(Run run, Class<?> type, String clauses) {
		return run.entities.createQuery("select e from " + type.getSimpleName() + " e " + clauses, type)
			.getResultList();
	}

}
